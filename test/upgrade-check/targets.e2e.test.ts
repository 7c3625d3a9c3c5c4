/** Each kind of target on processes, and what the trial must leave alone. */
import { once } from "node:events";
import { readdirSync, readFileSync, utimesSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { connect } from "../../src/index.ts";
import { execute } from "../lab/execute.ts";
import { project } from "../lab/folders.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { freePorts } from "../support/free-ports.ts";
import { realEtcd } from "../support/real-etcd.ts";
import { HandCluster } from "./by-hand.ts";
import { check, quorate, restartWith } from "./operator.ts";

const ids = (findings: readonly { id: string }[]) => findings.map(({ id }) => id);

test("with no flag it finds this machine's etcd, names its v2 key, and lets it serve on", async () => {
  const cluster = await HandCluster.start({ version: "3.5.35", flags: { "enable-v2": "true" } });
  await cluster.v2("PUT", "keys/network/config", "value=1");
  await restartWith(cluster, { "enable-v2": undefined });
  const { pid } = cluster.first;
  const { code, stdout } = await quorate(cluster, "3.6.16");
  expect([code, stdout]).toEqual([3, expect.stringContaining("/network/config")]);
  expect([cluster.first.pid, (await cluster.etcdctl("put", "a", "1")).code]).toEqual([pid, 0]);
});

test("the trial dials no peer of a cluster without TLS, writes none of its paths, and leaves no copy", async () => {
  const cluster = await HandCluster.start({ version: "3.5.35", size: 3 });
  await restartWith(cluster, { "snapshot-count": "1" });
  await restartWith(cluster, { "snapshot-count": undefined });
  const others = cluster.members.slice(1);
  const [second] = others;
  const id = (await cluster.memberList()).find((line) => line.includes(" m2,"))?.split(",")[0] ?? "";
  await cluster.insist("member", "update", id, `--peer-urls=${second?.flags["listen-peer-urls"]}`);
  await cluster.stop("SIGKILL");
  let dials = 0;
  for (const { flags } of others) {
    const server = createServer((socket) => {
      dials += 1;
      socket.destroy();
    });
    await once(server.listen(Number(new URL(flags["listen-peer-urls"] ?? "").port), "127.0.0.1"), "listening");
    onTestFinished(() => void server.close());
  }
  const digests = async () =>
    (await execute(["sh", "-c", "find m1 -type f | sort | xargs cksum"], { cwd: cluster.folder })).stdout;
  const before = [await digests(), readdirSync(cluster.folder)];
  const { code, members, unseen } = await check(cluster, "3.6.16", "--data-dir", "m1");
  expect([code, members[0]?.trial, ids(unseen)]).toEqual([1, "started", ["cluster", "place"]]);
  expect([dials, await digests(), readdirSync(cluster.folder)]).toEqual([0, ...before]);
});

test("a member's log file, WAL directory and listener for metrics are not the trial's", async () => {
  const cluster = await HandCluster.start({ version: "3.5.35" });
  const log = join(cluster.folder, "own.log");
  const [port] = await freePorts(1);
  await cluster.stop();
  await execute(["mv", "m1/member/wal", "wal"], { cwd: cluster.folder });
  const own = {
    "log-outputs": log,
    "wal-dir": join(cluster.folder, "wal"),
    "listen-metrics-urls": `http://127.0.0.1:${port}`,
  };
  await restartWith(cluster, own);
  expect((await check(cluster, "3.6.16")).verdict).toBe("ready");
  expect(readFileSync(log, "utf8")).not.toContain("3.6.16");
});

test("a copy is consistent while clients write and etcd takes snapshots", async () => {
  const cluster = await HandCluster.start({ version: "3.5.35", flags: { "snapshot-count": "50" } });
  const stop = new AbortController();
  async function write() {
    const body = JSON.stringify({ key: "a2V5", value: "dmFsdWU=" });
    while (!stop.signal.aborted) await (await fetch(`${cluster.first.url}/v3/kv/put`, { method: "POST", body })).text();
  }
  const writing = Promise.all([write(), write()]);
  const { verdict, stdout } = await check(cluster, "3.6.16").finally(() => stop.abort());
  await writing;
  expect(verdict, stdout).toBe("ready");
});

test("the steps for a configuration file have nanoseconds, and a duration with a unit there blocks", async () => {
  const cluster = await HandCluster.start({ version: "3.6.16" });
  const file = join(cluster.folder, "etcd.yaml");
  const own = Object.entries(cluster.first.flags).map(([name, value]) => `${name}: ${value}`);
  const write = (line: string) => writeFileSync(file, [...own, line].join("\n"));
  write("experimental-warning-apply-duration: 200000000");
  await restartWith(cluster, { "config-file": file });
  const mended = "warning-apply-duration: 200000000";
  expect((await check(cluster, "3.7.3")).warnings[0]?.next).toContain(`set "${mended}"`);

  write("warning-apply-duration: 200ms");
  // A process's start is known only to two seconds.
  utimesSync(file, new Date(), new Date(Date.now() + 60_000));
  const { obstacles, unseen } = await check(cluster, "3.7.3");
  expect([ids(obstacles), ids(unseen)]).toEqual([["setting-refused"], ["configuration"]]);
  expect(obstacles[0]?.next).toContain(`set "${mended}"`);
  write(mended);
  expect(await cluster.upgrade("3.7.3")).toBeUndefined();
});

test("endpoints and a snapshot are tried, and never called ready", async () => {
  const cluster = await HandCluster.start({ version: "3.5.35" });
  await cluster.insist("put", "a", "1");
  await cluster.insist("snapshot", "save", join(cluster.folder, "saved.db"));
  for (const target of [`--endpoints=${cluster.first.url}`, "--snapshot=saved.db"]) {
    const { code, members, unseen, stdout } = await check(cluster, "3.6.16", target);
    expect([code, members[0]?.trial], stdout).toEqual([1, "started"]);
    expect(unseen.at(-1)?.what).toContain("the WAL, the v2 store and");
  }
  expect(ids((await check(cluster, "3.6.16", "--snapshot=saved.db", "--to=v3.7")).obstacles)).toEqual([
    "one-minor-at-a-time",
  ]);
});

test("the library reads a refused flag through endpoints with TLS", async () => {
  const etcd = await realEtcd({ version: "3.6.16", args: ["--experimental-corrupt-check-time=1h"] });
  onTestFinished(() => etcd.remove());
  const login = { ca: etcd.authority?.caFile, cert: etcd.client?.certFile, key: etcd.client?.keyFile };
  const env = { PATH: etcdFolder("3.7.3"), HOME: etcd.folder };
  const cluster = await connect({ endpoints: etcd.members.map(({ clientUrl }) => clientUrl), ...login, env });
  const { verdict, to, obstacles } = await cluster.checkUpgrade().finally(() => cluster.close());
  expect([verdict, to, ids(obstacles)]).toEqual(["blocked", "3.7.3", ["setting-refused"]]);
  expect(obstacles[0]?.next).toContain("set --corrupt-check-time=1h");
});

test("a cluster file's settings are translated, as quorate's own upgrade does", async () => {
  const { folder } = await HandCluster.start({ version: "3.6.16", size: 0 });
  const [client, peer] = await freePorts(2);
  const file = {
    name: "own",
    hosts: "local",
    "allow-single": true,
    etcd: { version: "3.6.16", settings: { "experimental-initial-corrupt-check": true } },
    members: [{ name: "m1", address: "127.0.0.1", client: { port: client }, peer: { port: peer } }],
  };
  const write = (version: string) => {
    const release = { sources: ["given"], from: etcdFolder(version) };
    writeFileSync(join(folder, "cluster.yaml"), JSON.stringify({ ...file, release }));
  };
  write("3.6.16");
  const run = (...args: string[]) =>
    execute([process.execPath, join(project, "dist/cli/main.js"), ...args], { cwd: folder });
  const up = await run("up", "--yes");
  expect(up.code, up.stderr).toBe(0);
  write("3.7.3");
  const { code, stdout, stderr } = await run("upgrade", "--check").finally(() => run("stop", "--yes"));
  expect([code, stdout], stderr).toEqual([0, expect.stringContaining("Ready for etcd 3.7.3")]);
});

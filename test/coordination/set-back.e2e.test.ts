/** What each way to set a whole cluster back does to leaders, locks and other leased keys. */
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { said } from "../support/ended.ts";
import { recover } from "../recovery/local-recovery.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { needProgram } from "../support/programs.ts";
import { until } from "../support/until.ts";
import { harm } from "../harness/harms.ts";
import { clientOptions } from "../workload/child.ts";
import { startLock, writePatroni, keysBelow, grantLease, lineOfType } from "./leases.ts";
import { patroniKeys, staleNames } from "./sample-keys.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import { contentOf } from "../harness/local/data.ts";

const curl = needProgram("curl");
const slow = { timeout: 600_000 };
const all = Object.keys(patroniKeys).map((name) => `/pg/${name}`);
const stale = staleNames.map((name) => `/pg/${name}`);
const harmless = all.filter((key) => !stale.includes(key));
const leftOut = stale.map((key) => ({ key }));

async function start(version: string, settings?: Record<string, string>): Promise<LocalCluster> {
  const etcd = new LocalCluster(version);
  onTestFinished(() => etcd.leave(), slow.timeout);
  await etcd.start(settings);
  await writePatroni(etcd, "/pg/");
  return etcd;
}

const loseQuorum = (etcd: LocalCluster): Promise<unknown> => harm(etcd, "data removed", ["etcd-0", "etcd-1"]);

/** Kills the command ever later, until the hosts have its record. */
async function leaveUnfinished(etcd: LocalCluster, stride: number, ...args: readonly string[]): Promise<void> {
  for (let boundary = stride; !said(await etcd.quorate("plan")).includes("E_UNFINISHED"); boundary += stride) {
    const ended = await etcd.killedAt(boundary, ...args);
    expect(ended.code, said(ended)).toBe(255);
  }
}

test("after a restore and a recovery, a live holder still has its lock, and flannel its subnet", slow, async () => {
  const etcd = await start("3.6.16");
  const subnet = "/coreos.com/network/subnets/10.5.1.0-24";
  const lease = await grantLease(etcd);
  await etcd.etcdctl("put", subnet, '{"PublicIP":"192.0.2.1","BackendType":"vxlan"}', `--lease=${lease}`);
  const holder = await startLock(etcd, "/job");
  await until(() => holder.key() !== "");
  await etcd.must("backup");
  const restored = await etcd.must("restore", "--yes", "--json");
  const coordination = { leftOut, locks: ["/job"], leasedKeys: 3 };
  expect(lineOfType(restored.stdout, "restore")).toMatchObject({ keys: harmless.length + 2, coordination });
  expect(await keysBelow(etcd, "/pg/")).toEqual(harmless);
  expect((await etcd.must("keys", "get", "--from", "latest", "/pg/leader")).stdout).toBe("p1");
  await etcd.must("backup", "verify");

  await writePatroni(etcd, "/pg/");
  await until(async () => (await etcd.etcdctlAt("etcd-2", "get", "/pg/sync")) !== "");
  await loseQuorum(etcd);
  expect(lineOfType((await etcd.must(...recover, "--json")).stdout, "diagnosis")).toMatchObject({ coordination });
  expect(await keysBelow(etcd, "/pg/")).toEqual(harmless);
  await etcd.must("hash-check");

  const waiter = await startLock(etcd, "/job");
  await until(async () => (await keysBelow(etcd, "/job")).length === 2);
  expect(await etcd.etcdctl("lease", "timetolive", "--keys", lease)).toContain(subnet);
  expect(await keysBelow(etcd, "/job")).toContain(holder.key());
  expect([holder.process.exitCode, waiter.key()]).toEqual([null, ""]);
  holder.process.kill("SIGINT");
  await until(() => waiter.key() !== "");
});

test("a file and its directories keep their revision, although the last change is left out", slow, async () => {
  const etcd = await start("3.7.3");
  const file = join(etcd.folder, "s.db");
  const header = async (): Promise<unknown> => JSON.parse(await etcd.etcdctl("get", "none", "-w", "json")).header;
  await etcd.etcdctlAt("etcd-0", "get", "/pg/sync");
  await etcd.etcdctlAt("etcd-0", "snapshot", "save", file);
  expect(await header()).toMatchObject({ revision: 12 });
  const unbumped = ["restore", "--bump-revision", "0", "--snapshot"];
  await etcd.must(...unbumped, file, "--yes");
  expect(await keysBelow(etcd, "/pg/")).toEqual(harmless);
  expect(await header()).toMatchObject({ revision: 12 });
  await etcd.must("backup");
  // This compares etcd's HashKV of the restored data with the one that quorate computes from the file.
  await etcd.etcdctlAt("etcd-0", "snapshot", "save", join(etcd.folder, "restored.db"));
  Object.assign(etcd.env, { PATH: `${etcdFolder(etcd.version)}:${process.env["PATH"]}` });
  await etcd.must("backup", "verify", "--snapshot", "restored.db");

  for (const { flags, keys } of [
    { flags: [], keys: harmless },
    { flags: ["--exact"], keys: all },
  ]) {
    const folder = `with-${keys.length}`;
    const toDirectory = ["--to-dir", folder, "--initial-cluster", "a=http://127.0.0.1:1"];
    expect((await etcd.must(...unbumped, file, ...toDirectory, ...flags)).stdout).toContain("/pg/leader");
    await etcd.must(...unbumped, join(folder, "a"), "--skip-hash-check", "--exact", "--yes");
    expect(await keysBelow(etcd, "/pg/")).toEqual(keys);
  }
});

test("Patroni's leader in the v2 API is left out of a restore and of a recovery", slow, async () => {
  const etcd = await start("3.4.23", { "enable-v2": "true" });
  const { endpoints, files } = clientOptions(await etcd.etcdctlVariables());
  const login = ["--silent", "--noproxy", "*", "--cacert", files!.ca, "--cert", files!.cert, "--key", files!.key];
  const v2 = (path: string, ...args: readonly string[]): string =>
    execFileSync(curl, [...login, `${endpoints[2]}/v2/keys/old/${path}`, ...args], { encoding: "utf8" });
  const ways = [
    () => etcd.must("backup").then(() => etcd.must("restore", "--yes")),
    () => loseQuorum(etcd).then(() => etcd.must(...recover)),
  ];
  for (const setBack of ways) {
    for (const name of ["leader", "members/p1"])
      v2(name, "-XPUT", "--data-urlencode", `value=${patroniKeys[name]}`, "-d", "ttl=3600");
    expect((await setBack()).stdout).toContain("/old/leader (v2)");
    expect(v2("leader?quorum=true")).toContain("Key not found");
    expect(v2("members/p1")).toMatch(/conn_url.*"ttl"/);
    expect(await keysBelow(etcd, "/pg/")).toEqual(harmless);
  }
});

test("a recovery that loses nothing changes no key, and killed runs continue with their choice", slow, async () => {
  const etcd = await start("3.5.30");
  await etcd.must("backup");
  const before = await contentOf(etcd);
  await damageDatabases(etcd);
  expect((await etcd.must(...recover)).stdout).toContain("The quorum is lost");
  expect(await contentOf(etcd)).toEqual(before);

  await loseQuorum(etcd);
  await leaveUnfinished(etcd, 6, ...recover, "--exact");
  expect((await etcd.must(...recover)).stdout).toContain("--exact keeps /pg/leader");
  expect(await contentOf(etcd)).toEqual(before);

  await leaveUnfinished(etcd, 12, "restore", "--yes");
  expect(said(await etcd.quorate("restore", "--yes", "--exact"))).toContain("--anew");
  expect((await etcd.must("restore", "--yes")).stdout).toContain("Continue to restore");
  expect(await keysBelow(etcd, "/pg/")).toEqual(harmless);
});

/** Every member's WAL can still be read afterwards, so all writes are known. */
async function damageDatabases(etcd: LocalCluster): Promise<void> {
  await etcd.must("stop", "--yes");
  await harm(etcd, "database overwritten", ["etcd-0", "etcd-1"]);
}

test("the question of a restore repeats the source and the loss", slow, async () => {
  const etcd = await start("3.5.30");
  await etcd.must("backup");
  expect((await etcd.atTerminal(["restore"], "n\n")).replaceAll(/\s+/g, " ")).toMatch(
    /This restores backup \S+ of trial, and loses every later write; the cluster is at revision 12\. Replace the data of cluster "trial"\? \[y\/N\]/,
  );
});

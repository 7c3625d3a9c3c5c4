/** Counts how often a recovery and a restore move a database. The host is a shell that is treated as another machine's. */
import { randomBytes } from "node:crypto";
import {
  copyFileSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { userInfo } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { readWalIdentity } from "../../src/adapters/etcd/wal-identity.ts";
import { openLocalShell } from "../../src/adapters/host/local-host.ts";
import { ShellHost } from "../../src/adapters/host/shell-host.ts";
import { FolderFiles } from "../../src/data/salvage/folder-files.ts";
import { KeptCopies } from "../../src/data/salvage/kept-copies.ts";
import { MemberFiles } from "../../src/data/salvage/member-files.ts";
import { salvage } from "../../src/data/salvage/salvage.ts";
import { readFiles } from "../../src/engine/recovery/read-files.ts";
import { sendFiles } from "../../src/engine/steps/new-data.ts";
import { contentOf, fitSnapshot } from "../../src/jobs/restore/fit-snapshot.ts";
import { snapshotSource } from "../../src/jobs/restore/restore-source.ts";
import { scratchEtcdFrom } from "../../src/world/open-scratch-etcd.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { HandCluster } from "../upgrade-check/by-hand.ts";

const version = "3.5.30";

async function filled() {
  const cluster = await HandCluster.start({ version });
  for (let index = 0; index < 400; index += 1) {
    const body = JSON.stringify({ key: btoa(`key-${index}`), value: randomBytes(40_000).toString("base64") });
    await (await fetch(`${cluster.first.url}/v3/kv/put`, { method: "POST", body })).text();
  }
  return cluster;
}

const countIn = async (cluster: HandCluster) =>
  JSON.parse((await cluster.etcdctl("get", "--prefix", "--keys-only", "-w", "json", "")).stdout).count;

/** @returns how often the database has crossed in each direction */
async function recoverCounting(cluster: HandCluster, hooks: { afterSurvey?(): unknown; beforeSending?(): unknown }) {
  const { folder, first } = cluster;
  const database = join(first.data, "member/snap/db");
  const host = new ShellHost("m1", () => openLocalShell("m1"), { state: folder, readIdentity: readWalIdentity }, false);
  onTestFinished(() => host.close());
  const acts = vi.spyOn(host, "act");
  const remote = sampleSpec().members[0]!;
  const member = { ...remote, paths: { ...remote.paths, data: first.data } };
  const kept = new KeptCopies();
  const files = new MemberFiles(host, member, kept);
  await cluster.stop();
  const { log } = await readFiles({ files, version, served: undefined, copy: join(folder, "survey"), isStopped: true });
  await hooks.afterSurvey?.();
  const identity = (await (await FolderFiles.at(first.data)).identity())!;
  const numbers = { keep: String(log.lastIndex), revision: "1", bumpTo: "100000", term: "9" };
  const order = {
    ...identity,
    ...numbers,
    version,
    database: "db",
    snapshot: undefined,
    replaysV2: false,
    removed: [],
    setsBack: { exact: false },
  };
  const salvaged = await salvage(async () => etcdFolder(version), host, member, order, { kept });
  onTestFinished(() => salvaged.remove());
  await hooks.beforeSending?.();
  const { username } = userInfo();
  const staged = join(folder, "staged");
  await sendFiles(host, salvaged.files, { staged: [staged], owner: username, group: username }, () => undefined);

  const { size } = statSync(database);
  const bytes = { fetched: 0, sent: 0 };
  for (const action of acts.mock.calls.flatMap(([actions]) => actions)) {
    if (action.do === "read-part" && action.path === database)
      bytes.fetched += Math.max(0, Math.min(action.length, size - action.offset));
    if (action.do === "receive-file") bytes.sent += action.source.length;
    if (action.do === "receive-changes") bytes.sent += action.changes.length;
  }
  rmSync(first.data, { recursive: true });
  renameSync(join(staged, "new"), first.data);
  await cluster.startAll();
  return { fetched: bytes.fetched / size, sent: bytes.sent / salvaged.files.find(({ name }) => name === "db")!.length };
}

test("a survivor's database crosses once, and only its changed blocks go back", async () => {
  const cluster = await filled();
  const { fetched, sent } = await recoverCounting(cluster, {});
  expect([fetched, sent, await countIn(cluster)]).toEqual([expect.closeTo(1, 1), expect.closeTo(0, 1), 400]);
});

test("Patroni's old leader is left out without sending the database back", async () => {
  const cluster = await filled();
  const [, lease] = (await cluster.etcdctl("lease", "grant", "600")).stdout.split(" ");
  await cluster.insist("put", "/service/pg/initialize", "7000000000000000001");
  await cluster.insist("put", "/service/pg/config", '{"ttl":30,"loop_wait":10}');
  await cluster.insist("put", "/service/pg/leader", "p1", `--lease=${lease}`);
  const { sent } = await recoverCounting(cluster, {});
  const { stdout } = await cluster.etcdctl("get", "/service/pg/leader");
  expect([sent, stdout, await countIn(cluster)]).toEqual([expect.closeTo(0, 1), "", 402]);
});

test("a database that has changed since the survey is fetched again", async () => {
  const cluster = await filled();
  async function afterSurvey() {
    await cluster.startAll();
    await cluster.insist("put", "later", "1");
    await cluster.stop();
  }
  const { fetched } = await recoverCounting(cluster, { afterSurvey });
  expect([Math.round(fetched), await countIn(cluster)]).toEqual([2, 401]);
});

test("the whole database is sent when the host's own has changed since it was fetched", async () => {
  const cluster = await filled();
  const path = join(cluster.first.data, "member/snap/db");
  const beforeSending = () => writeFileSync(path, readFileSync(path).fill(0, 1 << 20, 2 << 20));
  const { sent } = await recoverCounting(cluster, { beforeSending });
  expect([Math.round(sent), await countIn(cluster)]).toEqual([1, 400]);
});

test("a restore makes one database for all nodes, and keeps no other copy beside the one that it tries", async () => {
  const cluster = await filled();
  const [given, folder] = [join(cluster.folder, "db"), join(cluster.folder, "work")];
  await cluster.stop();
  copyFileSync(join(cluster.first.data, "member/snap/db"), given);
  mkdirSync(folder);
  const largeFiles = () =>
    readdirSync(folder, { recursive: true, encoding: "utf8" }).filter(
      (path) => statSync(join(folder, path)).size > 1e7,
    );
  const atEachStart: number[] = [];
  const start = scratchEtcdFrom(undefined, { PATH: etcdFolder(version) });
  const scratchEtcd: typeof start = (...args) => {
    atEachStart.push(largeFiles().length);
    return start(...args);
  };
  const spec = { ...sampleSpec(), platform: "kubeadm" };
  const world = { ...new FakeWorld(spec).session(), scratchEtcd };
  const fetched = await snapshotSource(given, { skipHashCheck: true }).fetch(folder);
  const choice = { version, bumpedTo: 100_000n, leftOut: new Set(["key-1"]), token: "new", at: 0 };
  const { snapshot, keys } = await fitSnapshot({
    spec,
    world,
    fetched,
    content: await contentOf(fetched),
    folder,
    ...choice,
  });
  const databases = Object.values(snapshot?.made ?? {}).map((files) => files.find(({ name }) => name === "db")?.file);
  expect([keys, atEachStart, statSync(given).isFile()]).toEqual([399, [1], true]);
  expect(databases).toEqual(spec.members.map(() => join(folder, largeFiles()[0]!)));
});

/** New data that the survivor's host makes, judged by etcd. The host is a shell that is treated as another machine's. */
import { createHash, randomBytes } from "node:crypto";
import { chmodSync, copyFileSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { Agent, request } from "node:http";
import { userInfo } from "node:os";
import { basename, join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { withBoltFile } from "../../src/adapters/etcd/database/bolt-file.ts";
import { changesIn } from "../../src/adapters/etcd/database/mvcc.ts";
import { readWalIdentity } from "../../src/adapters/etcd/wal-identity.ts";
import { signsOfV2Writes } from "../../src/adapters/etcd/wal/requests.ts";
import { openLocalShell } from "../../src/adapters/host/local-host.ts";
import { hasNoMatch } from "../../src/adapters/host/read-parts.ts";
import { ShellHost } from "../../src/adapters/host/shell-host.ts";
import { thisArch } from "../../src/adapters/release/arch.ts";
import { FolderFiles } from "../../src/data/salvage/folder-files.ts";
import { KeptCopies } from "../../src/data/salvage/kept-copies.ts";
import { KeptSegments } from "../../src/data/salvage/kept-segments.ts";
import { MemberFiles } from "../../src/data/salvage/member-files.ts";
import { salvageOnHost } from "../../src/data/salvage/salvage-on-host.ts";
import { salvage } from "../../src/data/salvage/salvage.ts";
import { leasesIn } from "../../src/adapters/etcd/database/leases.ts";
import { sendFiles } from "../../src/engine/steps/new-data.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { HandCluster } from "../upgrade-check/by-hand.ts";
import type { RaftLog } from "../../src/adapters/etcd/wal/raft-log.ts";
import { logFrom } from "../../src/engine/recovery/host-log.ts";
import { WorkCopy } from "../../src/data/salvage/work-copy.ts";

const keys = 300;
const valueBytes = 20_000;

async function put(cluster: HandCluster, first: number, count: number) {
  for (let index = first; index < first + count; index += 1) {
    const body = JSON.stringify({ key: btoa(`key-${index}`), value: randomBytes(valueBytes).toString("base64") });
    await (await fetch(`${cluster.first.url}/v3/kv/put`, { method: "POST", body })).text();
  }
}

async function filled(version = "3.5.30", flags: Record<string, string> = {}) {
  const cluster = await HandCluster.start({ version, flags });
  await put(cluster, 0, keys);
  return cluster;
}

const databaseOf = ({ first }: HandCluster) => join(first.data, "member/snap/db");

const digestOf = (bytes: string | Buffer) => createHash("sha256").update(bytes).digest("hex");

async function contentOf(cluster: HandCluster, ...flags: string[]) {
  const { code, stdout } = await cluster.etcdctl("get", "--prefix", "", ...flags);
  return { code, digest: digestOf(stdout) };
}

function hostOf({ folder, first }: HandCluster) {
  const host = new ShellHost("m1", () => openLocalShell("m1"), { state: folder, readIdentity: readWalIdentity }, false);
  onTestFinished(() => host.close());
  const remote = sampleSpec().members[0]!;
  return { host, member: { ...remote, paths: { ...remote.paths, data: first.data } } };
}

/** @returns a function that gives the bytes which the host has answered for the files with this ending */
function counting(host: ShellHost, ending: string) {
  let bytes = 0;
  const act = host.act.bind(host);
  vi.spyOn(host, "act").mockImplementation((actions, progress) =>
    act(
      actions.map((action) => {
        if (action.do !== "read-part" || !action.path.endsWith(ending)) return action;
        const answer = (part: Uint8Array) => {
          bytes += part.reduce((sum, byte) => sum + Number(byte !== 0), 0);
          action.answer(part);
        };
        return { ...action, answer };
      }),
      progress,
    ),
  );
  return () => bytes;
}

async function orderFor({ first: { data, version } }: HandCluster) {
  const local = await FolderFiles.at(data);
  return {
    ...(await local.identity())!,
    version,
    keep: String((await local.readLog()).lastIndex),
    revision: "1",
    bumpTo: "100000",
    term: "9",
    database: "db",
    snapshot: undefined,
    replaysV2: false,
    removed: [],
    setsBack: { exact: false },
  };
}

/** The member has stopped. */
async function salvagedOn(cluster: HandCluster, program = join(etcdFolder(cluster.first.version), "etcd")) {
  const { data, version } = cluster.first;
  const { host, member } = hostOf(cluster);
  const fetched = counting(host, "/db");
  const order = await orderFor(cluster);
  const workplace = { stem: `${data}.aside-copy`, etcd: { version, arch: thisArch(), programs: ["/none", program] } };
  const before = digestOf(readFileSync(databaseOf(cluster)));
  const salvaged = await salvageOnHost({ host, member, order, workplace, programs: async () => etcdFolder(version) });
  expect(digestOf(readFileSync(databaseOf(cluster)))).toBe(before);
  return { host, salvaged, fetched: fetched() };
}

async function recovered(cluster: HandCluster) {
  const { host, salvaged, fetched } = await salvagedOn(cluster);
  const staged = join(cluster.folder, "staged");
  const { username } = userInfo();
  await host.act([{ do: "take-work-copy", directory: salvaged!.workCopy!.directory, staged }]);
  await sendFiles(host, salvaged!.files, { staged: [staged], owner: username, group: username }, () => undefined);
  await salvaged!.remove();
  rmSync(cluster.first.data, { recursive: true });
  renameSync(join(staged, "new"), cluster.first.data);
  await cluster.startAll();
  return { salvaged: salvaged!, fetched };
}

const copiesIn = ({ folder }: HandCluster) => readdirSync(folder).filter((name) => name.includes("aside-copy"));

test.each(["3.5.16", "3.5.30", "3.6.16", "3.7.3"])(
  "etcd %s gets the writes that are only in the WAL, and its database stays on its host",
  async (version) => {
    const cluster = await filled(version);
    await cluster.stop();
    copyFileSync(databaseOf(cluster), join(cluster.folder, "earlier"));
    await cluster.startAll();
    await put(cluster, keys - 5, 10);
    await cluster.insist("del", "key-7");
    const content = await contentOf(cluster);
    await cluster.stop("SIGKILL");
    copyFileSync(join(cluster.folder, "earlier"), databaseOf(cluster));

    const { fetched, salvaged } = await recovered(cluster);
    expect(await contentOf(cluster)).toEqual(content);
    const { header } = JSON.parse((await cluster.etcdctl("get", "none", "-w", "json")).stdout);
    expect([header.revision, salvaged.coordination?.leasedKeys, copiesIn(cluster)]).toEqual([100_000, 0, []]);
    expect(fetched / (keys * valueBytes)).toBeLessThan(0.1);
  },
);

test.each(["3.4.23", "3.5.30", "3.6.16", "3.7.3"])(
  "with etcd %s, a lease that is only in the WAL keeps its TTL, on the host and on this machine",
  async (version) => {
    const cluster = await HandCluster.start({ version });
    await cluster.stop();
    copyFileSync(databaseOf(cluster), join(cluster.folder, "earlier"));
    await cluster.startAll();
    const [, lease = ""] = (await cluster.etcdctl("lease", "grant", "10")).stdout.split(" ");
    await cluster.stop("SIGKILL");
    copyFileSync(join(cluster.folder, "earlier"), databaseOf(cluster));

    const { host, member } = hostOf(cluster);
    const here = await salvage(async () => etcdFolder(version), host, member, await orderFor(cluster));
    onTestFinished(() => here.remove());
    const database = here.files.find(({ name }) => name === "db")!.file;
    expect([...withBoltFile(database, leasesIn)]).toEqual([[BigInt(`0x${lease}`), 10n]]);

    await recovered(cluster);
    expect((await cluster.etcdctl("lease", "timetolive", lease)).stdout).toContain("granted with TTL(10s)");
  },
);

test("users and leases stay, and the leases are reported as not listed", async () => {
  const cluster = await filled();
  const [, lease = ""] = (await cluster.etcdctl("lease", "grant", "600")).stdout.split(" ");
  await cluster.insist("put", "held", "1", `--lease=${lease}`);
  await cluster.insist("user", "add", "root:secret");
  await cluster.insist("auth", "enable");
  const content = await contentOf(cluster, "--user=root:secret");
  await cluster.stop();

  const { salvaged } = await recovered(cluster);
  expect([salvaged.hasUnlistedLeases, salvaged.coordination]).toEqual([true, undefined]);
  expect([await contentOf(cluster, "--user=root:secret"), (await contentOf(cluster)).code]).toEqual([content, 1]);
  expect((await cluster.etcdctl("lease", "timetolive", "--keys", lease, "--user=root:secret")).stdout).toContain(
    "held",
  );
});

test.each([
  ["initialize", "7000000000000000001"],
  ["config", '{"ttl":30,"loop_wait":10}'],
  ["sync", '{"leader":"p1","sync_standby":"p2"}'],
  ["status", '{"optime":67108864}'],
  ["members/p1", '{"conn_url":"postgres://p1:5432/postgres","api_url":"http://p1:8008/patroni"}'],
])("data with Patroni's key %s is left to be fetched, also while only the WAL has that key", async (key, value) => {
  const cluster = await HandCluster.start({ version: "3.5.30" });
  await cluster.insist("put", "first", "1");
  await cluster.stop();
  copyFileSync(databaseOf(cluster), join(cluster.folder, "earlier"));
  await cluster.startAll();
  await cluster.insist("put", `/service/pg/${key}`, value);
  await cluster.stop();
  const ofDatabase = await salvagedOn(cluster);
  copyFileSync(join(cluster.folder, "earlier"), databaseOf(cluster));
  const ofWal = await salvagedOn(cluster);
  expect([ofDatabase.salvaged, ofWal.salvaged, copiesIn(cluster)]).toEqual([undefined, undefined, []]);
});

test.each<[string, (bytes: Buffer, valueAt: number) => unknown]>([
  ["an overwritten page", (bytes, valueAt) => bytes.fill(0, valueAt - (valueAt % 4096), valueAt)],
  ["a revision out of order", (bytes, valueAt) => bytes.fill(0x80, valueAt - 17, valueAt - 16)],
  ["a key that cannot be decoded", (bytes, valueAt) => bytes.fill(0xff, valueAt, valueAt + 12)],
])("a database with %s is left to be fetched", async (_, harm) => {
  // The first version to which a database is left.
  const cluster = await filled("3.5.16");
  await cluster.stop();
  const { position } = withBoltFile(databaseOf(cluster), (file) => [...changesIn(file)][keys / 2]!.entry);
  const bytes = readFileSync(databaseOf(cluster));
  harm(bytes, position);
  writeFileSync(databaseOf(cluster), bytes);
  expect([(await salvagedOn(cluster)).salvaged, copiesIn(cluster)]).toEqual([undefined, []]);
});

test("two copies of one connection do not disturb each other", async () => {
  const cluster = await HandCluster.start({ version: "3.5.30" });
  await cluster.insist("put", "first", "1");
  await cluster.stop();
  const { host } = hostOf(cluster);
  const etcd = { version: "3.5.30", arch: thisArch(), programs: [join(etcdFolder("3.5.30"), "etcd")] };
  const open = () =>
    WorkCopy.open(host, { stem: `${cluster.first.data}.aside-copy`, etcd }, databaseOf(cluster), cluster.folder);
  const [first, second] = [await open(), await open()];
  await first!.remove();
  expect(copiesIn(cluster)).toEqual([basename(second!.directory)]);
  await second!.remove();
});

test("no etcd runs that has another version, or that others can change", async () => {
  const cluster = await HandCluster.start({ version: "3.5.30" });
  await cluster.insist("put", "first", "1");
  await cluster.stop();
  const own = join(cluster.folder, "etcd");
  copyFileSync(join(etcdFolder("3.5.30"), "etcd"), own);
  async function isUsed(program: string) {
    const { salvaged } = await salvagedOn(cluster, program);
    await salvaged?.remove();
    return salvaged !== undefined;
  }
  chmodSync(own, 0o755);
  expect([await isUsed(own), await isUsed(join(etcdFolder("3.6.16"), "etcd"))]).toEqual([true, false]);
  chmodSync(own, 0o775);
  expect(await isUsed(own)).toBe(false);
});

/** etcd takes a path of more than 4 kB only after the first request of a connection. */
async function putOnOpenConnection({ first }: HandCluster, key: string) {
  const agent = new Agent({ keepAlive: true, maxSockets: 1 });
  onTestFinished(() => agent.destroy());
  const statusOf = (method: string, path: string) =>
    new Promise((resolve, reject) => {
      request(`${first.httpUrl}${path}`, { method, agent }, (answer) => resolve(answer.resume().statusCode))
        .on("error", reject)
        .end();
    });
  expect([await statusOf("GET", "/version"), await statusOf("PUT", `/v2/keys/${key}?value=1`)]).toEqual([200, 201]);
}

test("the search of a WAL finds each write of the v2 API, whatever its length, and no start of a member", async () => {
  async function isFound(write: (cluster: HandCluster) => Promise<unknown>) {
    const cluster = await HandCluster.start({ version: "3.5.30", flags: { "enable-v2": "true" } });
    await cluster.insist("put", "/1/v3", "PUT\n/1/\n/2/");
    await write(cluster);
    await cluster.stop();
    const wal = join(cluster.first.data, "member/wal");
    const segments = readdirSync(wal).filter((name) => name.endsWith(".wal"));
    return !(await hasNoMatch(hostOf(cluster).host, wal, segments, signsOfV2Writes));
  }
  expect(await isFound(async () => undefined)).toBe(false);
  // With "/1/" before them, two of these paths have a length with the byte 10.
  for (const length of [1, 7, 200, 1_300])
    expect(await isFound((cluster) => cluster.v2("PUT", `keys/${"k".repeat(length)}`, "value=1"))).toBe(true);
  expect(await isFound((cluster) => cluster.v2("POST", "keys/queue", "value=1"))).toBe(true);
  expect(await isFound((cluster) => putOnOpenConnection(cluster, "k".repeat(20_000)))).toBe(true);
});

async function gistOf(reading: Promise<RaftLog>) {
  const { end, lastIndex, damage, trail } = await reading;
  return { end, lastIndex, damage, digests: trail.digests };
}

test("a WAL crosses once, however often it is read, and anew when it is another one", async () => {
  const cluster = await filled();
  const { host, member } = hostOf(cluster);
  const segments = new KeptSegments();
  onTestFinished(() => segments.close());
  const files = new MemberFiles(host, member, new KeptCopies(segments));
  const local = await FolderFiles.at(cluster.first.data);
  const wal = join(cluster.first.data, "member/wal");
  const fetched = counting(host, ".wal");
  const first = await files.readLog();
  await put(cluster, keys, 3);
  await cluster.stop();
  const expected = await gistOf(local.readLog());
  expect([await gistOf(files.readLog()), await gistOf(files.readLogEnd())]).toEqual([expected, expected]);
  expect((await logFrom(host, wal, first.lastEntryAt!)).lastIndex).toBe(first.lastIndex + 3n);
  expect(fetched() / (keys * valueBytes)).toBeCloseTo(1, 1);

  rmSync(cluster.first.data, { recursive: true });
  await cluster.startAll();
  await put(cluster, 0, keys + 10);
  await cluster.stop();
  expect(await gistOf(files.readLog())).toEqual(await gistOf(local.readLog()));
  expect((await logFrom(host, wal, first.lastEntryAt!)).lastIndex).toBe(0n);
});

/** Recoveries from data on which etcd does not start, or whose database is misleading. */
import { execFileSync } from "node:child_process";
import { copyFileSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { metaChecksum } from "../../src/adapters/etcd/database/bolt-meta.ts";
import { said } from "../support/ended.ts";
import { AlarmType, compare, op } from "../etcd-client/client.ts";
import { testedVersions } from "../support/etcd-binaries.ts";
import { onVersion } from "../support/matrix.ts";
import { harm } from "../harness/harms.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import { replaceValue, contentOf } from "../harness/local/data.ts";
import { diagnosisOf } from "./local-recovery.ts";

const recover = ["recover", "--yes", "--name", "trial"];
const all = ["etcd-0", "etcd-1", "etcd-2"];

const clusters: LocalCluster[] = [];
afterAll(() => Promise.all(clusters.map((cluster) => cluster.leave())));

async function started(version: string, settings: Record<string, string> = {}): Promise<LocalCluster> {
  const cluster = new LocalCluster(version);
  clusters.push(cluster);
  await cluster.start(settings);
  return cluster;
}

const snapOf = (cluster: LocalCluster, name: string, file = "db"): string =>
  join(cluster.dataOf(name), "member", "snap", file);

const putKeys = (cluster: LocalCluster, prefix: string, count: number): Promise<void> =>
  cluster.withClient(async ({ kv }) => {
    for (let index = 0; index < count; index += 1) await kv.put(`${prefix}${index}`, "value");
  });

function spoilLog(cluster: LocalCluster, name: string, text: string): void {
  const folder = join(cluster.dataOf(name), "member", "wal");
  const path = join(folder, readdirSync(folder).find((file) => file.endsWith(".wal")) ?? "");
  const bytes = readFileSync(path).subarray(0, 1 << 20);
  bytes.write("X", bytes.indexOf(text));
  writeFileSync(path, bytes);
}

async function header(cluster: LocalCluster): Promise<Record<"revision" | "raft_term" | "cluster_id", number>> {
  return JSON.parse(await cluster.etcdctl("get", "none", "-w", "json")).header;
}

/** The database of a stopped member, which is then started again. */
async function keepDatabase(cluster: LocalCluster, name: string): Promise<string> {
  const kept = join(cluster.folder, `${name}.db`);
  await cluster.stopMember(name);
  copyFileSync(snapOf(cluster, name), kept);
  await cluster.must("up", "--yes");
  return kept;
}

test.concurrent("a promoted member counts as a voter, although the database of 3.5.16 has it as a learner", async () => {
  const cluster = await started("3.5.16");
  await cluster.must("rebuild", "etcd-0", "--force", "--yes");
  await cluster.stopMember("etcd-2");
  await putKeys(cluster, "acknowledged", 3);
  const before = await contentOf(cluster);
  await cluster.kill("etcd-0", "etcd-1");
  await harm(cluster, "data removed", ["etcd-1"]);
  expect(await diagnosisOf(cluster)).toMatchObject({ case: "stopped", members: ["etcd-0", "etcd-2"] });
  await cluster.must("recover", "--yes");
  expect(await contentOf(cluster)).toEqual(before);
});

test.concurrent("data in an unknown format is given up only on request", async () => {
  const cluster = await started("3.5.30");
  await putKeys(cluster, "key", 3);
  const before = await contentOf(cluster);
  for (const name of all) await cluster.stopMember(name);
  const bytes = readFileSync(snapOf(cluster, "etcd-2"));
  for (const meta of [bytes.subarray(0), bytes.subarray(4096)]) {
    meta.writeUInt32LE(3, 20);
    meta.writeBigUInt64LE(metaChecksum(meta), 72);
  }
  writeFileSync(snapOf(cluster, "etcd-2"), bytes);

  const refused = await cluster.quorate(...recover);
  expect([refused.code, said(refused)]).toEqual([1, expect.stringMatching(/E_DATA_FORMAT[^]*--replace-data etcd-2/)]);
  expect(readFileSync(snapOf(cluster, "etcd-2")).equals(bytes)).toBe(true);
  await cluster.must(...recover, "--replace-data", "etcd-2");
  expect(await contentOf(cluster)).toEqual(before);
  await cluster.must("hash-check");
});

describe.concurrent.each(onVersion("3.7.3"))("with etcd %s", (version) => {
  test.concurrent("the best database is used when no log is sound, and a pending one is sound", async () => {
    const cluster = await started(version, { "snapshot-count": "20" });
    const older = await keepDatabase(cluster, "etcd-0");
    await putKeys(cluster, "key", 108);
    const lease = (await cluster.etcdctl("lease", "grant", "900")).split(" ")[1] ?? "";
    await cluster.etcdctl("put", "leased", "value", "--lease", lease);
    const before = await contentOf(cluster);
    const { revision, raft_term: term, cluster_id: id } = await header(cluster);
    for (const name of all) await cluster.stopMember(name);

    const newest = readdirSync(snapOf(cluster, "etcd-0", ""))
      .filter((name) => name.endsWith(".snap"))
      .sort()
      .at(-1);
    const pending = snapOf(cluster, "etcd-0", `${newest?.slice(17)}.db`);
    copyFileSync(snapOf(cluster, "etcd-0"), pending);
    copyFileSync(older, snapOf(cluster, "etcd-0"));
    const sound = await diagnosisOf(cluster);
    expect([sound.case, sound.survivors[0]?.damage]).toEqual(["stopped", undefined]);

    rmSync(pending);
    for (const name of all) spoilLog(cluster, name, "key50");
    const { stdout } = await cluster.must(...recover);
    expect(stdout).toContain("Continuing from etcd-1");
    expect(await contentOf(cluster)).toEqual(before);
    expect(await cluster.etcdctl("lease", "timetolive", lease, "--keys")).toContain("leased");
    const after = await header(cluster);
    expect(after.cluster_id).toBe(id);
    expect(after.revision).toBeGreaterThan(revision + 1e9);
    expect(after.raft_term).toBeGreaterThan(term + 1e6);
    await cluster.must("hash-check");
  });

  test.concurrent.each(["older", "missing"])(
    "the log is applied before the bump, under NOSPACE and with users, when the database is %s",
    async (fate) => {
      const cluster = new LocalCluster(version, { hasAuth: false });
      clusters.push(cluster);
      await cluster.start();
      const older = await keepDatabase(cluster, "etcd-0");
      await cluster.etcdctl("user", "add", "root:secret");
      await cluster.etcdctl("user", "grant-role", "root", "root");
      await cluster.etcdctl("auth", "enable");
      await cluster.withClient(async ({ kv, maintenance }) => {
        const { header: first } = await kv.put("guarded", "first");
        const unchanged = compare.modRevision("guarded", "=", first?.revision ?? 0n);
        await kv.txn({ compare: [unchanged], success: [op.put("guarded", "second")] });
        await kv.put("deleted", "");
        const { header: last } = await kv.deleteRange("deleted");
        await kv.compact(last?.revision ?? 0n, { physical: true });
        await maintenance.activateAlarm(first?.memberId ?? 0n, AlarmType.NOSPACE);
      });
      const before = await contentOf(cluster);
      const { revision } = await header(cluster);
      for (const name of all) await cluster.stopMember(name);
      await harm(cluster, "data removed", ["etcd-1", "etcd-2"]);
      if (fate === "older") copyFileSync(older, snapOf(cluster, "etcd-0"));
      else rmSync(snapOf(cluster, "etcd-0"));
      await cluster.must(...recover, "--bump-revision", "1");
      expect(await contentOf(cluster)).toEqual(before);
      expect((await header(cluster)).revision).toBeGreaterThan(revision);
      expect(await cluster.etcdctl("user", "get", "root")).toContain("Roles: root");
      await expect(cluster.etcdctl("get", "guarded", "--user", "root:wrong")).rejects.toThrow(/authentication failed/);
      await cluster.etcdctl("put", "after", "the recovery");
      await cluster.must("backup");
    },
  );
});

test.concurrent.each(onVersion("3.4.23", testedVersions))(
  "v2 keys of etcd %s survive with their indexes",
  async (version) => {
    const cluster = await started(version, {
      "enable-v2": "true",
      "snapshot-count": version === "3.4.23" ? "1000" : "20",
    });
    const exported = await cluster.etcdctlVariables();
    const v2 = (path: string, ...words: string[]) => {
      const tls = '--cacert "$ETCDCTL_CACERT" --cert "$ETCDCTL_CERT" --key "$ETCDCTL_KEY"';
      const script = `${exported}\nexec curl -sS --noproxy '*' ${tls} "\${ETCDCTL_ENDPOINTS##*,}/v2/keys$0" "$@"`;
      return JSON.parse(execFileSync("sh", ["-c", script, path, ...words], { encoding: "utf8" }));
    };
    v2("/net/config", "-XPUT", "-dvalue=early");
    await putKeys(cluster, "key", 20);
    await cluster.must("rebuild", "etcd-1", "--force", "--yes");
    const { modifiedIndex } = v2("/net/subnet", "-XPUT", "-dvalue=first").node;
    v2(`/net/subnet?prevIndex=${modifiedIndex}`, "-XPUT", "-dvalue=second");
    const before = v2("/net?sorted=true&quorum=true");
    expect(before.node.nodes).toMatchObject([{ value: "early" }, { value: "second" }]);
    for (const name of all) await cluster.stopMember(name);
    await harm(cluster, "data removed", ["etcd-1", "etcd-2"]);
    await cluster.must(...recover);
    expect(v2("/net?sorted=true")).toEqual(before);
    expect(v2(`/net?wait=true&waitIndex=${modifiedIndex}`)).toMatchObject({ errorCode: 401 });
  },
);

test.concurrent("the plan names the writes that are only in data that it moves aside, and a failed trial changes nothing", async () => {
  const cluster = await started("3.5.30");
  await cluster.stopMember("etcd-2");
  await putKeys(cluster, "missed", 2);
  for (const name of ["etcd-0", "etcd-1"]) await cluster.stopMember(name);
  await harm(cluster, "data removed", ["etcd-1"]);
  rmSync(join(cluster.dataOf("etcd-0"), "member", "wal"), { recursive: true });
  const { stdout } = await cluster.must("recover", "--dry-run", "--from", "etcd-2");
  expect(stdout).toMatch(/etcd-0: Only its database has the revisions after 1, up to 3.*put "missed0".*put "missed1"/s);

  // The pages are in order, but etcd cannot parse this version of the cluster.
  const sound = readFileSync(snapOf(cluster, "etcd-0"));
  replaceValue(cluster, "etcd-0", "3.5.0", "3.5.x");
  const spoiled = readFileSync(snapOf(cluster, "etcd-0"));
  expect(said(await cluster.quorate(...recover))).toContain("E_SCRATCH_ETCD");
  expect(readFileSync(snapOf(cluster, "etcd-0")).equals(spoiled)).toBe(true);
  expect(readdirSync(join(cluster.dataOf("etcd-0"), ".."))).not.toContainEqual(expect.stringContaining("aside"));
  expect((await diagnosisOf(cluster)).summary).not.toContain("unfinished");

  writeFileSync(snapOf(cluster, "etcd-0"), sound);
  await cluster.must(...recover);
  expect(await contentOf(cluster)).toHaveLength(2);
});

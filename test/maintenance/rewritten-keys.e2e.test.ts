/**
 * A rewrite is one transaction that deletes keys and writes them again. etcd destroys their values when it compacts at
 * exactly that revision, and crashes at the next read of them (etcd-io/etcd#22376).
 */
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { said } from "../support/ended.ts";
import { AlarmType, op } from "../etcd-client/client.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

const keys: readonly string[] = ["cfg/a", "cfg/b", "cfg/c"];

/** @returns the revision of the last one */
function rewrite(cluster: LocalCluster, value: string, times: number = 1): Promise<bigint> {
  return cluster.withClient(async ({ kv }) => {
    const success = [op.deleteRange("cfg/", { rangeEnd: "\0" }), ...keys.map((key) => op.put(key, value))];
    for (let round = 1; round < times; round += 1) await kv.txn({ success });
    return (await kv.txn({ success })).header!.revision;
  });
}

async function started(): Promise<LocalCluster> {
  const cluster = new LocalCluster("3.5.30");
  await cluster.start();
  await rewrite(cluster, "first");
  return cluster;
}

describe("after a rewrite", () => {
  let cluster: LocalCluster;
  beforeAll(async () => void (cluster = await started()));
  afterAll(() => cluster.leave());

  const values = async (): Promise<string[]> =>
    (await cluster.etcdctl("get", "cfg/", "--prefix", "--print-value-only")).trim().split("\n");

  /** Of each member. */
  async function compactRevisions(): Promise<bigint[]> {
    const rows = JSON.parse(await cluster.etcdctl("endpoint", "hashkv", "-w", "json")) as {
      HashKV: { compact_revision: number };
    }[];
    return rows.map(({ HashKV }) => BigInt(HashKV.compact_revision));
  }

  it("a backup and a restore, which compacts, keep the keys", async () => {
    await rewrite(cluster, "backed up");
    await cluster.must("backup");
    await cluster.must("restore", "--yes", "--bump-revision", "1");
    expect(await values()).toEqual(["backed up", "backed up", "backed up"]);
  });

  it("`compact --keep 0` compacts at the revision before it", { tags: ["promise/no-space"] }, async () => {
    await cluster.etcdctl("put", "another", "1");
    const revision = await rewrite(cluster, "newest");
    await cluster.must("compact", "--keep", "0", "--yes");
    expect(await values()).toEqual(["newest", "newest", "newest"]);
    expect(await compactRevisions()).toEqual([revision - 1n, revision - 1n, revision - 1n]);
  });

  it("and two more writes, no member compacts at its revision", async () => {
    const revision = await rewrite(cluster, "earlier");
    for (const value of ["2", "3"]) await cluster.etcdctl("put", "another", value);
    await cluster.must("compact", "--keep", "0", "--yes");
    expect(await values()).toEqual(["earlier", "earlier", "earlier"]);
    expect(await compactRevisions()).toEqual([revision + 2n, revision + 2n, revision + 2n]);
  });

  it("`doctor --fix` ends the alarm NOSPACE, and keeps the keys", async () => {
    await cluster.etcdctl("put", "another", "4");
    await rewrite(cluster, "full");
    const [first] = await cluster.members();
    const id = BigInt(`0x${first!.memberId}`);
    await cluster.withClient(({ maintenance }) => maintenance.activateAlarm(id, AlarmType.NOSPACE));
    await cluster.must("doctor", "--fix", "--yes", "--sample", "0.5");
    expect(await cluster.etcdctl("alarm", "list")).toBe("");
    expect(await values()).toEqual(["full", "full", "full"]);
  });

  it("that follows many others, a compaction is refused until another key is written", async () => {
    const before = await compactRevisions();
    const revision = await rewrite(cluster, "often", 40);
    const refused = await cluster.quorate("compact", "--keep", "0", "--yes");
    expect([refused.code, /\bE_COMPACT\b/.test(refused.stderr)], said(refused)).toEqual([1, true]);
    expect(await compactRevisions()).toEqual(before);
    await cluster.etcdctl("put", "another", "5");
    await cluster.must("compact", "--keep", "0", "--yes");
    expect(await compactRevisions()).toEqual([revision + 1n, revision + 1n, revision + 1n]);
    expect(await values()).toEqual(["often", "often", "often"]);
  });
});

describe("when another client has compacted at a rewrite", () => {
  async function damaged(): Promise<LocalCluster> {
    const cluster = await started();
    onTestFinished(() => cluster.leave());
    await cluster.etcdctl("compact", "--physical", String(await rewrite(cluster, "destroyed")));
    return cluster;
  }

  it("doctor does not call the cluster healthy whose member crashes at its read", async () => {
    const ended = await (await damaged()).quorate("doctor", "--sample", "0.5", "--json");
    const { diagnosis } = JSON.parse(ended.stdout) as { diagnosis: { state: string } };
    expect([ended.code, diagnosis.state], said(ended)).toEqual([3, "not-known"]);
  });

  it("a repair is not done, since the keys cannot be read after it", async () => {
    const ended = await (await damaged()).quorate("defrag", "--force", "--yes");
    expect(ended.code, said(ended)).toBe(3);
  });
});

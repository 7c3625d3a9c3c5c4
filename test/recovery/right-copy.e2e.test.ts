/** Where the members' copies disagree, no repair takes the wrong one unasked. */
import { readdirSync, readFileSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, test } from "vitest";
import type { Diagnosis } from "../../src/engine/diagnosis/diagnosis.ts";
import { said } from "../support/ended.ts";
import { compare, op } from "../etcd-client/client.ts";
import { onVersion } from "../support/matrix.ts";
import { harm } from "../harness/harms.ts";
import { diagnosisOf, recover } from "./local-recovery.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import { replaceValue, contentOf } from "../harness/local/data.ts";

const all = ["etcd-0", "etcd-1", "etcd-2"];
let cluster: LocalCluster;
afterEach(() => cluster.leave());

async function start(version: string, settings: Record<string, string> = {}): Promise<void> {
  cluster = new LocalCluster(version);
  await cluster.start(settings);
}

const text = async (...args: string[]): Promise<string> => said(await cluster.quorate(...args)).replaceAll(/\s+/g, " ");
const valueAt = async (name: string, key: string) =>
  (await cluster.etcdctlAt(name, "get", key, "--print-value-only")).trim();
const databaseOf = (name: string): string => join(cluster.dataOf(name), "member", "snap", "db");

const putKeys = (count: number): Promise<void> =>
  cluster.withClient(async ({ kv }) => {
    for (let index = 0; index < count; index += 1) await kv.put(`key-${index}`, "value");
  });

/** Through etcd-0. The others apply the put, since they leave out the read. */
const sendRefusedTransaction = (): Promise<bigint> =>
  cluster.withClient(async ({ kv }) => {
    await kv.put("lock", "old");
    const revision = (await kv.put("lock", "free")).header?.revision ?? 0n;
    await kv.compact(revision, { physical: true });
    const success = [op.range("lock", { revision: revision - 1n }), op.put("lock", "refused")];
    await expect(kv.txn({ success })).rejects.toThrow(/compacted/);
    return revision;
  });

test("a wrong value is not copied to a new member, and a copy of it does not outvote the right one", async () => {
  await start("3.5.30", { "snapshot-count": "10", "experimental-initial-corrupt-check": "false" });
  await cluster.etcdctl("put", "ledger", "the-right-amount");
  await cluster.stopMember("etcd-2");
  await putKeys(30);
  for (const name of ["etcd-0", "etcd-1"]) await cluster.stopMember(name);
  expect(replaceValue(cluster, "etcd-0", "the-right-amount", "the-wrong-amount")).toBeGreaterThan(0);
  await cluster.boot("etcd-0", "etcd-1");
  await cluster.etcdctlAt("etcd-0", "get", "ledger");
  if ((await cluster.nameOf("leader")) !== "etcd-0") await cluster.makeLeader("etcd-0");
  await cluster.boot("etcd-2");
  expect(await valueAt("etcd-2", "ledger")).toBe("the-wrong-amount");

  for (const command of [["rebuild", "etcd-1"], ["recover"], ["doctor", "--fix"]])
    expect(await text(...command, "--yes")).toMatch(/^exit 1 .*etcd-2 only received a copy.*E_NOT_CONFIRMED/);

  const id = (await cluster.etcdctlAt("etcd-2", "endpoint", "status")).split(", ")[1] ?? "";
  await cluster.stopMember("etcd-2");
  await cluster.etcdctlAt("etcd-0", "member", "remove", id);
  await harm(cluster, "data removed", ["etcd-2"]);
  expect(await text("up", "--yes", "--replace-data", "etcd-2")).toMatch(/^exit 1 .*E_HASH_SPLIT/);
  expect(await text("recover", "--yes")).toMatch(/^exit 1 .*E_HASH_SPLIT/);
  expect((await cluster.etcdctlAt("etcd-0", "member", "list")).trim().split("\n")).toHaveLength(2);

  await cluster.must("stop", "--yes");
  await cluster.must(...recover, "--replace-data", "etcd-0");
  for (const name of all) expect(await valueAt(name, "ledger")).toBe("the-right-amount");
});

test.each(onVersion("3.5.30"))("a replay on etcd %s does not apply a transaction that was refused", async (version) => {
  await start(version);
  const revision = await sendRefusedTransaction();
  await cluster.withClient(async ({ kv }) => {
    const swap = { compare: [compare.modRevision("lock", "=", revision)], success: [op.put("lock", "taken")] };
    expect((await kv.txn(swap)).succeeded).toBe(true);
  });
  for (const name of all) await cluster.stopMember(name);
  await harm(cluster, "data removed", ["etcd-1", "etcd-2"]);
  truncateSync(databaseOf("etcd-0"), 3 * 4096);
  await cluster.must(...recover);
  expect(await valueAt("etcd-0", "lock")).toBe("taken");
});

test("a member that only lacks the last revision is rebuilt", async () => {
  await start("3.5.30");
  await sendRefusedTransaction();
  expect(await diagnosisOf(cluster)).toMatchObject({ case: "damaged-member", members: ["etcd-0"] });
  await cluster.must("recover", "--yes");
  await cluster.must("hash-check");
});

test("the names of snapshots show that a cut WAL lacks writes", async () => {
  await start("3.5.30", { "snapshot-count": "10" });
  await putKeys(60);
  for (const name of all) await cluster.stopMember(name);
  await harm(cluster, "data removed", ["etcd-1", "etcd-2"]);
  const folder = join(cluster.dataOf("etcd-0"), "member", "wal");
  const wal = join(folder, readdirSync(folder).find((name) => name.endsWith(".wal")) ?? "");
  truncateSync(wal, readFileSync(wal).indexOf("key-20"));
  truncateSync(databaseOf("etcd-0"), 3 * 4096);

  const { diagnosis } = await cluster.json<{ diagnosis: Diagnosis }>("doctor", "--data-dir", cluster.dataOf("etcd-0"));
  expect(JSON.stringify(diagnosis)).not.toContain("every write since the cluster began");
  expect(diagnosis.findings[0]?.loses).toContain("a snapshot's name shows");
  const { choice } = await diagnosisOf(cluster);
  expect(Number(choice?.named) - Number(choice?.keep)).toBeGreaterThanOrEqual(30);
  await cluster.must(...recover);
  expect(await contentOf(cluster)).toHaveLength(20);
});

test("the keys on a lost page of the only database come from a WAL that does not begin with the cluster", async () => {
  await start("3.5.30");
  for (const key of ["old", "deleted"]) await cluster.etcdctl("put", key, "before");
  for (const name of all) await cluster.stopMember(name);
  await harm(cluster, "data removed", ["etcd-1", "etcd-2"]);
  await cluster.must(...recover);
  await cluster.withClient(async ({ kv }) => {
    for (let index = 0; index < 300; index += 1) {
      await kv.put(`key-${index}`, `value of ${index}`);
      if (index === 200) await kv.deleteRange("deleted");
    }
  });
  const values = (): Promise<string> => cluster.etcdctl("get", "", "--prefix");
  const before = await values();
  for (const name of all) await cluster.stopMember(name);
  await harm(cluster, "data removed", ["etcd-1", "etcd-2"]);
  const bytes = readFileSync(databaseOf("etcd-0"));
  for (let at = bytes.indexOf("value of 200"); at >= 0; at = bytes.indexOf("value of 200"))
    bytes.fill(0, at - (at % 4096), at - (at % 4096) + 4096);
  writeFileSync(databaseOf("etcd-0"), bytes);

  const exporting = ["export", "keys", "--snapshot", cluster.dataOf("etcd-0")];
  expect(await text(...exporting)).toMatch(/^exit 1 .*--skip-hash-check/);
  const exported = await cluster.must(...exporting, "--skip-hash-check");
  expect(exported.stdout).toContain("key-200");
  const [gap] = (await diagnosisOf(cluster)).choice?.mending?.gaps ?? [];
  expect(Number(gap?.before) - Number(gap?.after)).toBeGreaterThan(10);
  expect(await text("doctor", "--sample", "0.5")).toContain("`quorate recover");
  expect(await text("doctor", "--sample", "0.5", "--fix", "--dry-run")).toContain("Repair: recover the cluster");
  await cluster.must(...recover);
  expect(await values()).toBe(before);
  await cluster.must("hash-check");
});

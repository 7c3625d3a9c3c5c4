/** Keys are put back into a running cluster whose clients hold leases and locks. */
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { open } from "../../src/index.ts";
import type { RestoreKeysOptions } from "../../src/jobs/keys/restore.ts";
import { said } from "../support/ended.ts";
import { until } from "../support/until.ts";
import { startLock, writePatroni, valueAt, keysBelow, grantLease, lineOfType } from "./leases.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

const etcd = new LocalCluster("3.6.16");
beforeAll(() => etcd.start());
afterAll(() => etcd.leave());

const intoLive = (prefix: string): string[] => ["keys", "restore", "--prefix", prefix];
const restore = async (prefix: string, ...flags: readonly string[]): Promise<string> =>
  (await etcd.must(...intoLive(prefix), "--yes", "--json", ...flags)).stdout;
const undelete = async (prefix: string, ...flags: readonly string[]): Promise<string> =>
  (await etcd.must("keys", "undelete", "--prefix", prefix, "--yes", "--json", ...flags)).stdout;

/** Runs this command of etcdctl while the plan waits for consent. */
async function restoreWithRace(options: RestoreKeysOptions, ...command: readonly string[]): Promise<unknown> {
  const cluster = await open(join(etcd.folder, "cluster.yaml"));
  const confirm = (): Promise<boolean> => etcd.etcdctl(...command).then(() => true);
  return cluster.restoreKeys({ ...options, confirm }).catch((error: unknown) => error);
}

test("an undo leaves a key under a live lease, and grants a subnet's lease again, but not the dead leader's", async () => {
  const dead = await grantLease(etcd);
  const subnet = await grantLease(etcd);
  await etcd.etcdctl("put", "/undo/leader", "old", `--lease=${dead}`);
  await etcd.etcdctl("put", "/undo/nodes/old", "up", `--lease=${dead}`);
  await etcd.etcdctl("put", "/undo/subnet", "10.5.1.0", `--lease=${subnet}`);
  await etcd.etcdctl("put", "/undo/plain", "old");
  await etcd.etcdctl("del", "--prefix", "/undo/");
  for (const lease of [dead, subnet]) await etcd.etcdctl("lease", "revoke", lease);
  const live = await grantLease(etcd);
  for (const key of ["/undo/leader", "/undo/plain"]) await etcd.etcdctl("put", key, "new", `--lease=${live}`);
  expect(lineOfType(await undelete("/undo/"), "keys-coordination")).toMatchObject({
    skipped: [
      { key: "/undo/leader", cause: "live-lease" },
      { key: "/undo/nodes/old", cause: "past-holder" },
      { key: "/undo/plain", cause: "live-lease" },
    ],
    leasedKeys: 1,
  });
  expect(await etcd.etcdctl("get", "--prefix", "/undo/", "--print-value-only")).toBe("new\nnew\n10.5.1.0\n");
  expect(await etcd.etcdctl("lease", "list")).toContain(subnet);
  expect(await etcd.etcdctl("lease", "list")).not.toContain(dead);
});

test("Patroni's dead leader returns only with --exact, whatever the prefix is", async () => {
  const lease = await writePatroni(etcd, "/pg/");
  await etcd.must("backup");
  await etcd.etcdctl("del", "--prefix", "/pg/");
  await etcd.etcdctl("lease", "revoke", lease);
  await undelete("/pg/");
  await restore("/pg/leader", "--drop-leases");
  const kept = ["config", "history", "initialize", "optime/leader", "status"];
  expect(await keysBelow(etcd, "/pg/")).toEqual(kept.map((name) => `/pg/${name}`));
  expect(await etcd.etcdctl("lease", "list")).not.toContain(lease);
  await restore("/pg/", "--exact");
  expect(await valueAt(etcd, "/pg/leader")).toBe("p1");
});

test("--delete-extra deletes no live lock and no live leader, and a dead holder's lock does not return", async () => {
  const dead = await grantLease(etcd);
  await etcd.etcdctl("put", `/extra/lock/${dead}`, "", `--lease=${dead}`);
  await etcd.must("backup");
  await etcd.etcdctl("lease", "revoke", dead);
  const holder = await startLock(etcd, "/extra/lock");
  await until(() => holder.key() !== "");
  await writePatroni(etcd, "/extra/pg/");
  await etcd.etcdctl("put", "/extra/plain", "new");
  await restore("/extra/", "--delete-extra");
  expect(await keysBelow(etcd, "/extra/lock")).toEqual([holder.key()]);
  expect(await valueAt(etcd, "/extra/pg/leader")).toBe("p1");
  expect(await keysBelow(etcd, "/extra/plain")).toEqual([]);
});

test("an undo gives a live holder its lock back, but never without the lease", async () => {
  const holder = await startLock(etcd, "/held/lock");
  await until(() => holder.key() !== "");
  await etcd.etcdctl("del", "--prefix", "/held/");
  await undelete("/held/", "--drop-leases");
  expect(await keysBelow(etcd, "/held/")).toEqual([]);
  const output = await undelete("/held/");
  expect(lineOfType(output, "keys-coordination")).toMatchObject({ locks: ["/held/lock"] });
  expect(await keysBelow(etcd, "/held/")).toEqual([holder.key()]);
});

test("--missing-only overwrites nothing, and without it the question says what is overwritten", async () => {
  for (const key of ["/missing/a", "/missing/b"]) await etcd.etcdctl("put", key, "old");
  await etcd.must("backup");
  await etcd.etcdctl("put", "/missing/a", "new");
  await etcd.etcdctl("del", "/missing/b");
  expect((await etcd.atTerminal(intoLive("/missing/"), "n\n")).replaceAll(/\s+/g, " ")).toMatch(
    /from backup \S+.{0,40} overwrites 1 and deletes 0 of the cluster's keys\. Write these keys to cluster "trial"\? \[y\/N\]/,
  );
  await restore("/missing/", "--missing-only", "--exact");
  expect(await etcd.etcdctl("get", "--prefix", "/missing/", "--print-value-only")).toBe("new\nold\n");
  expect(said(await etcd.quorate(...intoLive("/missing/"), "--missing-only", "--delete-extra"))).toContain("E_USAGE");
});

test("an undo keeps and names a key that was written anew, and overwrites it only on request", async () => {
  for (const key of ["/anew/a", "/anew/b"]) await etcd.etcdctl("put", key, "old");
  await etcd.etcdctl("del", "--prefix", "/anew/");
  await etcd.etcdctl("put", "/anew/a", "new");
  const undelete = ["keys", "undelete", "--prefix", "/anew/", "--yes"];
  const values = (): Promise<string> => etcd.etcdctl("get", "--prefix", "/anew/", "--print-value-only");
  for (const run of ["the first run", "one with nothing left to write"]) {
    const ended = await etcd.quorate(...undelete);
    expect([ended.code, await values()], run).toEqual([3, "new\nold\n"]);
    expect(said(ended), run).toMatch(/E_KEYS_KEPT[^]*\/anew\/a[^]*--overwrite/);
  }
  await etcd.must(...undelete, "--missing-only");
  await etcd.must(...undelete, "--overwrite");
  expect(await values()).toBe("old\nold\n");
});

test.each([
  { prefix: "/race-overwrite/", beforeDeletion: true, overwrite: true },
  { prefix: "/race-undo/", beforeDeletion: true },
  { prefix: "/race-missing/", beforeDeletion: true, missingOnly: true },
])("a key that a client takes between the plan and the write stays: $prefix", async (options) => {
  const key = `${options.prefix}leader`;
  const dead = await grantLease(etcd);
  await etcd.etcdctl("put", key, "old", `--lease=${dead}`);
  await etcd.etcdctl("put", `${options.prefix}plain`, "old");
  await etcd.etcdctl("del", "--prefix", options.prefix);
  await etcd.etcdctl("lease", "revoke", dead);
  const result = await restoreWithRace(options, "put", key, "new", `--lease=${await grantLease(etcd)}`);
  expect(result).toMatchObject({ code: "E_KEYS_CHANGED" });
  expect(await valueAt(etcd, key)).toBe("new");
  expect(await etcd.etcdctl("lease", "list")).not.toContain(dead);
});

test("a lock that is taken after the plan is not deleted, and a holder that dies after it stays dead", async () => {
  const lease = await grantLease(etcd);
  const lock = `/late/lock/${lease}`;
  await etcd.etcdctl("put", "/late/kept", "old");
  await etcd.must("backup");
  await etcd.etcdctl("put", "/late/extra", "new");
  await restoreWithRace({ prefix: "/late/", deleteExtra: true }, "put", lock, "", `--lease=${lease}`);
  expect(await keysBelow(etcd, "/late/")).toEqual(["/late/kept", lock]);

  await etcd.must("backup");
  await etcd.etcdctl("del", lock);
  expect(await restoreWithRace({ prefix: "/late/" }, "lease", "revoke", lease)).toMatchObject({ code: "E_KEYS_WRITE" });
  expect(await etcd.etcdctl("lease", "list")).not.toContain(lease);
});

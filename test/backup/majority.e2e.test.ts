/** A backup has the data of the majority, or says that it may not. Each test goes on with the cluster of the last. */
import { afterAll, beforeAll, expect, test } from "vitest";
import type { BackupState } from "../../src/index.ts";
import { said } from "../support/ended.ts";
import { AlarmType } from "../etcd-client/client.ts";
import { until } from "../support/until.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import { replaceValue } from "../harness/local/data.ts";

const cluster = new LocalCluster("3.5.30");

beforeAll(async () => {
  await cluster.start({ "experimental-initial-corrupt-check": "false" });
  await cluster.etcdctl("put", "balance", "right-value");
  await cluster.must("stop", "--yes");
  expect(replaceValue(cluster, "etcd-0", "right-value", "wrong-value")).toBeGreaterThan(0);
  await cluster.quorate("up", "--yes");
  // The first follower is the first choice.
  if ((await cluster.nameOf("leader")) === "etcd-0") await cluster.makeLeader("etcd-2");
}, 180_000);
afterAll(() => cluster.leave());

const text = async (...args: string[]) => said(await cluster.quorate(...args)).replaceAll(/\s+/g, " ");

test("a member with other data is reported and not used", async () => {
  const printed = await text("backup");
  expect(printed).toMatch(/^exit 0 Backup 0001-\S+ revision 2, 1 key, from etcd-[12] .* restore-tested from/);
  expect(printed).toContain("etcd-0 was not used: it has other data than etcd-1 and etcd-2 at revision 2");
  expect((await cluster.must("keys", "get", "--from", "latest", "balance")).stdout).toContain("right-value");
});

test("when the only two members differ, only a stale copy is taken", async () => {
  await cluster.stopMember("etcd-1");
  await until(async () => (await cluster.quorate("backup")).stderr.includes("E_HASH_SPLIT"));
  expect(await cluster.json("backup", "--allow-stale", "--no-verify")).toMatchObject({
    backup: { name: expect.stringMatching(/^0002/), stale: expect.stringContaining("same data") },
  });
});

test("without a quorum, a stale copy is marked, and restored only by its name", async () => {
  await cluster.etcdctl("put", "later", "only in the copy");
  await cluster.stopMember("etcd-0");
  expect(await text("backup")).toMatch(/^exit 1 .*E_NO_QUORUM.*quorate backup --allow-stale/);
  expect(await text("backup", "--allow-stale")).toMatch(
    /^exit 0 Stale copy 0003-.* 2 keys, from etcd-2 .* restored from/,
  );
  expect(await text("backups")).toMatch(/0003-\S+ \S+ \S+ \S+ 3 stale /);
  const { backups } = await cluster.json<BackupState>("backups");
  expect(backups.map(({ stale, provenAt }) => [stale !== undefined, provenAt !== undefined])).toEqual([
    [true, false],
    [true, false],
    [false, true],
  ]);
  expect(await text("restore", "--dry-run")).toContain("Restore backup 0001-");
  await cluster.must("restore", "3", "--yes");
  expect(await cluster.etcdctl("get", "later")).toContain("only in the copy");
});

test("under a CORRUPT alarm that names no member, a stale copy is taken", async () => {
  expect(await cluster.json("backup", "--allow-stale", "--no-verify")).not.toHaveProperty("backup.stale");
  await cluster.withClient((client) => client.maintenance.activateAlarm(0n, AlarmType.CORRUPT));
  expect(await text("backup")).toMatch(/^exit 1 .*E_CORRUPT.*quorate backup --allow-stale/);
  expect(await text("backup", "--allow-stale")).toMatch(/^exit 0 Stale copy .* restored from .*CORRUPT alarm/);
});

/** Directories that were copied or have changed hosts, and members that return after a recovery. One cluster for all. */
import { cpSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { said } from "../support/ended.ts";
import { diagnosisOf, recover } from "../recovery/local-recovery.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import { contentOf, fill } from "../harness/local/data.ts";

const cluster = new LocalCluster("3.5.30");
beforeAll(async () => {
  await cluster.start();
  await fill(cluster, 16, 2);
});
afterAll(() => cluster.leave());

const memberFolder = (name: string): string => join(cluster.dataOf(name), "member");
const text = async (...args: string[]): Promise<string> => said(await cluster.quorate(...args)).replaceAll(/\s+/g, " ");

function copyData(from: string, to: string): void {
  rmSync(memberFolder(to), { recursive: true });
  cpSync(memberFolder(from), memberFolder(to), { recursive: true });
}

/** As in the records of an earlier release. */
function forgetMemberList(): void {
  const path = join(cluster.folder, ".quorate", "trial", "formed.json");
  writeFileSync(path, JSON.stringify({ ...JSON.parse(readFileSync(path, "utf8")), members: undefined }));
}

const idsByEtcdctl = async (): Promise<Set<string>> =>
  new Set((await cluster.etcdctl("endpoint", "status")).split("\n").flatMap((line) => line.split(", ")[1] ?? []));

test("a member is not started on a copy of another's data, and is rebuilt", async () => {
  const before = await contentOf(cluster);
  await cluster.kill("etcd-0");
  copyData("etcd-1", "etcd-0");
  expect(await text("up", "--yes")).toMatch(/^exit 1 .*on etcd-0 holds the data of etcd-1/);
  expect(await text("restart", "etcd-0", "--yes")).toMatch(/^exit 1 .*on etcd-0 holds the data of etcd-1/);
  expect(await text("status")).toContain("etcd-0 has the data of etcd-1");
  expect(await diagnosisOf(cluster)).toMatchObject({ case: "damaged-member", members: ["etcd-0"] });
  await cluster.must(...recover);
  expect((await idsByEtcdctl()).size).toBe(3);
  expect(await contentOf(cluster)).toEqual(before);
});

test("the same while all members are stopped, and nothing has recorded their IDs", async () => {
  const before = await contentOf(cluster);
  // The last entry is the promotion of etcd-0, so the two sound members cannot elect a leader.
  await cluster.kill("etcd-0", "etcd-1", "etcd-2");
  copyData("etcd-1", "etcd-2");
  forgetMemberList();
  expect(await text("up", "--yes")).toMatch(/^exit 1 .*etcd-2 has the same member ID as that of etcd-1/);
  await cluster.must(...recover);
  expect((await idsByEtcdctl()).size).toBe(3);
  expect(await contentOf(cluster)).toEqual(before);
});

test("directories that have changed hosts give all keys back", async () => {
  const before = await contentOf(cluster);
  await cluster.must("backup", "--no-verify");
  await cluster.kill("etcd-0", "etcd-1", "etcd-2");
  const spare = join(cluster.folder, "spare");
  const circle = [spare, ...["etcd-0", "etcd-1", "etcd-2"].map(memberFolder), spare];
  for (const [index, to] of circle.slice(0, -1).entries()) renameSync(circle[index + 1] ?? "", to);
  expect(await text("up", "--yes")).toMatch(/^exit 1 .*on etcd-0 holds the data of etcd-1/);
  await cluster.must(...recover);
  expect((await idsByEtcdctl()).size).toBe(3);
  expect(await contentOf(cluster)).toEqual(before);
  await cluster.must("backup", "--no-verify");
  await cluster.must("stop", "--yes");
  await cluster.must("up", "--yes");
});

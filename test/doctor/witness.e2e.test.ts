/** A sound member that exits at its corruption check still counts against the member with the wrong value. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { said } from "../support/ended.ts";
import { until } from "../support/until.ts";
import { databaseIn, overwrite } from "../harness/harms.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

const cluster = new LocalCluster("3.5.30");
afterAll(() => cluster.leave());

const names = ["etcd-0", "etcd-1", "etcd-2"];
const right = "the-right-value";
const valueAt = async (name: string) => (await cluster.etcdctlAt(name, "get", "/key", "--print-value-only")).trim();
const logOf = (name: string) => readFileSync(join(cluster.dataOf(name), "..", "state", "etcd.log"), "utf8");

test("doctor blames the member that differs, and its first command repairs both", async () => {
  // A member compares itself only with the members of its last Raft snapshot.
  await cluster.start({ "snapshot-count": "3" });
  for (let round = 0; round < 8; round += 1) await cluster.etcdctl("put", "/key", right);
  // etcd reads its last writes from a buffer, so another one follows when these are in the file.
  const database = databaseIn(cluster.dataOf("etcd-0"));
  for (const value of ["first-later-write", "second-later-write"]) {
    await cluster.etcdctl("put", "/later", value);
    await until(() => readFileSync(database).includes(value));
  }
  await cluster.stopMember("etcd-1");
  await valueAt("etcd-0");
  // A defragmentation leaves no write pending. etcd maps the file, so it serves what a failing disk changes.
  await cluster.etcdctlAt("etcd-0", "defrag");
  for (const { index } of readFileSync(database, "latin1").matchAll(new RegExp(right, "g")))
    overwrite(database, index, Buffer.from("the-wrong-value"));
  expect([await valueAt("etcd-0"), await valueAt("etcd-2")]).toEqual(["the-wrong-value", right]);
  await cluster.boot("etcd-1").catch(() => undefined);
  await until(() => logOf("etcd-1").includes("found data inconsistency"));

  const examined = await cluster.quorate("doctor", "--sample", "0.5", "--json");
  expect(JSON.parse(examined.stdout).diagnosis.findings, said(examined)).toMatchObject([
    { what: expect.stringContaining("the data of etcd-0 differs"), commands: [["quorate", "recover"]] },
  ]);
  const repaired = await cluster.quorate("recover", "--yes", "--name", "trial");
  expect(repaired.code, said(repaired)).toBe(0);
  for (const name of names) expect(await valueAt(name)).toBe(right);
});

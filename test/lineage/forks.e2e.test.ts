/** Members that go on apart from the others, with the cluster's ID. One cluster for both tests. */
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { memberNamed } from "../../src/cluster-file/spec.ts";
import { loadSpec, type Spec } from "../../src/index.ts";
import { said } from "../support/ended.ts";
import { recover } from "../recovery/local-recovery.ts";
import { harm } from "../harness/harms.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

const cluster = new LocalCluster("3.5.30");
const pair = ["etcd-1", "etcd-2"];
let spec: Spec;

beforeAll(async () => {
  await cluster.start();
  await cluster.etcdctl("put", "shared", "1");
  spec = await loadSpec(join(cluster.folder, "cluster.yaml"));
});
afterAll(() => cluster.leave());

const text = async (...args: string[]): Promise<string> => said(await cluster.quorate(...args)).replaceAll(/\s+/g, " ");

const at = (name: string, ...args: string[]): Promise<string> => cluster.etcdctlAt(name, ...args);
const boot = (...names: readonly string[]): Promise<void> => cluster.boot(...names);

const keysAt = async (name: string): Promise<string[]> =>
  (await at(name, "get", "", "--prefix", "--keys-only")).split("\n").filter((line) => line !== "");

const idOf = async (name: string): Promise<string> => (await at(name, "endpoint", "status")).split(", ")[1] ?? "";

const databaseOf = (name: string): string => join(cluster.dataOf(name), "member", "snap", "db");
const saved = (name: string, state: string): string => join(cluster.folder, `${name}-${state}.db`);

test("members that a recovery has removed are no source of a backup, and their list is not believed", async () => {
  const oldId = await idOf("etcd-0");
  await cluster.kill("etcd-0", ...pair);
  for (const name of pair) cpSync(cluster.dataOf(name), join(cluster.folder, `old-${name}`), { recursive: true });
  await harm(cluster, "data removed", pair);
  await cluster.must(...recover);
  await at("etcd-0", "put", "real", "1");
  for (const name of pair) await at("etcd-0", "member", "remove", await idOf(name));
  await cluster.must("stop", "--yes");
  for (const name of pair) {
    rmSync(cluster.dataOf(name), { recursive: true });
    cpSync(join(cluster.folder, `old-${name}`), cluster.dataOf(name), { recursive: true });
  }
  await boot(...pair);
  // So that they never hear from it that they were removed.
  await at("etcd-1", "member", "update", oldId, "--peer-urls", "https://127.0.0.1:1");
  for (let round = 0; round < 30; round += 1) await at("etcd-1", "put", "astray", "1");
  await cluster.kill(...pair);
  await boot("etcd-0");
  await at("etcd-0", "get", "real");
  expect(await text("recover", "--yes")).toMatch(/^exit 1 .*put "astray".*E_NOT_CONFIRMED/);
  await cluster.kill("etcd-0");
  await boot(...pair);
  await at("etcd-1", "get", "astray");
  expect(await text("backup", "--allow-stale")).toMatch(/^exit 1 .*etcd-1 runs with its data from before a recovery/);
  await boot("etcd-0");
  await at("etcd-0", "get", "real");
  expect(await text("backup")).toMatch(/^exit 0 Backup .* 2 keys, from etcd-0 .*etcd-2 was not used/);
  for (const verb of ["status", "doctor"])
    expect(await text(verb)).toMatch(/^exit [13] .*is from before a recovery.*quorate recover/);
  await cluster.must("restore", "--yes");
  expect(await keysAt("etcd-1")).toEqual(["real", "shared"]);
});

test("when one member has gone on alone, recover shows both sides, and keeps the one that is named", async () => {
  const before = await keysAt("etcd-0");
  await cluster.must("stop", "--yes");
  for (const name of pair) cpSync(databaseOf(name), saved(name, "lagging"));
  await boot(...pair);
  await at("etcd-1", "put", "of-the-pair", "1");
  // This writes its database out.
  await at("etcd-1", "defrag");
  await cluster.kill(...pair);
  cpSync(databaseOf("etcd-1"), saved("etcd-1", "current"));
  // As after a crash, the last write is only in their logs.
  for (const name of pair) cpSync(saved(name, "lagging"), databaseOf(name));
  const { unit } = memberNamed(spec, "etcd-0").paths;
  const usual = readFileSync(unit, "utf8");
  writeFileSync(unit, usual.replace("exec env -i ", "exec env -i ETCD_FORCE_NEW_CLUSTER=true "));
  await boot("etcd-0");
  await at("etcd-0", "put", "of-the-one", "1");
  writeFileSync(unit, usual);
  expect(await text("recover", "--yes")).toMatch(/^exit 1 .*1 more in its WAL.*"of-the-pair".*E_DATA_FORKED/);
  expect(await text("rebuild", "etcd-1", "--yes")).toMatch(/^exit 1 .*put "of-the-pair".*E_NOT_CONFIRMED/);
  cpSync(saved("etcd-1", "current"), databaseOf("etcd-1"));
  expect(await text(...recover)).toMatch(/^exit 1 .*etcd-0: revision .*"of-the-pair".*E_DATA_FORKED/);
  await cluster.must("stop", "--yes");
  expect(await text(...recover)).toMatch(/^exit 1 .*"of-the-one".*"of-the-pair".*E_DATA_FORKED/);
  await cluster.must(...recover, "--from", "etcd-1");
  expect(await keysAt("etcd-0")).toEqual(["of-the-pair", ...before]);
});

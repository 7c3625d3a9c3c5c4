/** The store of a cluster without a cluster file, whose ID may change or be unknown. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { connectionTo } from "../../src/cluster-file/connection-to.ts";
import { readCatalogue } from "../../src/data/backup/catalogue.ts";
import { chooseBackup } from "../../src/data/backup/choose.ts";
import { followingStore } from "../../src/data/backup/following-store.ts";
import { connectionStoreOf, forCluster } from "../../src/data/backup/open-store.ts";
import { demandSameCluster } from "../../src/data/backup/owner.ts";
import type { Connected, Store } from "../../src/data/backup/store.ts";
import { pruneBackups } from "../../src/jobs/backup/prune-backups.ts";
import { putBackup, testFolder } from "./stores.ts";

const connection = connectionTo({ endpoints: ["127.0.0.1:1"] });
const silence = new QuorateError("E_NOT_SERVING", "no answer");
const down: Connected = { name: "etcd", failure: silence };
const answering = (clusterId: string): Connected => ({ name: "etcd", clusterId });

async function storesOf(home: string, vault = join(home, "vault")): Promise<(as: Connected) => Promise<Store>> {
  const options = { from: [vault], env: { HOME: home } };
  const store = await connectionStoreOf(options, connection);
  return (connected) => forCluster(store, options, connection, connected);
}

test("a cluster that was never seen reads the backups of its name, and prunes nothing", async () => {
  const storeFor = await storesOf(testFolder());
  const name = await putBackup(await storeFor(answering("c1")), 1, { cluster: "etcd-c1" });
  const store = await storeFor(down);
  expect(chooseBackup(await readCatalogue(store)).name).toBe(name);
  await expect(pruneBackups({ backups: async () => store })).rejects.toBe(silence);
});

test("another user's backups are no problem beside own ones, and are named when there are no others", async () => {
  const vault = testFolder();
  await putBackup(await (await storesOf(testFolder(), vault))(answering("c1")), 2, { cluster: "etcd-c1" });
  const store = await (await storesOf(testFolder(), vault))(answering("c2"));
  const catalogue = await readCatalogue(store);
  expect(() => chooseBackup(catalogue)).toThrow("is signed with an unknown key");
  const own = await putBackup(store, 1, { cluster: "etcd-c2" });
  expect(chooseBackup(await readCatalogue(store)).name).toBe(own);
});

test("a member of another cluster is refused as the source", async () => {
  const store = await (await storesOf(testFolder()))(answering("c1"));
  expect(() => demandSameCluster(store, "c1")).not.toThrow();
  expect(() => demandSameCluster(store, "c2")).toThrow("another cluster");
});

test("a store that stays open follows the cluster to its new ID", async () => {
  let now = 0;
  let ask = (): Promise<string> => Promise.reject(silence);
  const open = followingStore("etcd", () => ask(), await storesOf(testFolder()), { elapsed: () => now });
  expect((await open()).cluster).toBeUndefined();
  ask = async () => "c2";
  expect((await open()).cluster).toBeUndefined();
  now = 60_000;
  expect((await open()).cluster).toBe("etcd-c2");
});

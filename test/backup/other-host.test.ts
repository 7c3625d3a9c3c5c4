/** A workload has another key on each host, and its backups may be carried to the next one. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { clusterFolder } from "../../src/base/files/user-state-folder.ts";
import { connectionTo } from "../../src/cluster-file/connection-to.ts";
import { readCatalogue } from "../../src/data/backup/catalogue.ts";
import { chooseBackup } from "../../src/data/backup/choose.ts";
import { workloadStoreOf } from "../../src/data/backup/open-store.ts";
import { isOfOtherCluster } from "../../src/data/backup/owner.ts";
import { backupState } from "../../src/jobs/backup/backup-state.ts";
import { clock } from "../../src/world/real-clock.ts";
import { putBackup, storeWith, testFolder } from "./stores.ts";

function storeOf(key: string, home: string, from?: string[]) {
  const env = { HOME: home };
  const connection = { ...connectionTo({ endpoints: ["127.0.0.1:1"] }), records: clusterFolder(env, key) };
  return workloadStoreOf({ env, from }, connection, { key }, async () => false);
}

test("the backup of another host is listed, and used when it is named", async () => {
  const home = testFolder();
  const from = [join(home, "carried")];
  const name = await putBackup(await storeOf("etcd-0000000a", home, from), 1, { cluster: "etcd-0000000a" });
  const store = await storeOf("etcd-0000000b", home, from);
  const catalogue = await readCatalogue(store);
  const listed = await backupState({ backups: async () => store, clock }, { withOthers: true });
  expect(listed.backups).toMatchObject([{ name, provenAt: expect.any(String) }]);
  expect(() => chooseBackup(catalogue)).toThrow("no backup is known to be of this cluster");
  expect(isOfOtherCluster(store, chooseBackup(catalogue, name).manifest)).toBe(true);
});

test("in a state directory from another host, the error names that host's location", async () => {
  const home = testFolder();
  const old = await storeOf("etcd-0000000a", home);
  await putBackup(old, 1, { cluster: "etcd-0000000a" });
  const choosing = readCatalogue(await storeOf("etcd-0000000b", home)).then(chooseBackup);
  await expect(choosing).rejects.toMatchObject({ details: { found: expect.stringContaining(old.vaults[0]!.url) } });
});

test("a cluster file with another name is told of the backups in its location, and can name one", async () => {
  const { store, world } = await storeWith();
  const name = await putBackup(store, 1, { cluster: "earlier-name" });
  const catalogue = await readCatalogue(store);
  expect(() => chooseBackup(catalogue)).toThrow("no backup is known to be of this cluster");
  expect(chooseBackup(catalogue, "1").name).toBe(name);
  expect(await backupState(world, { withOthers: true })).toMatchObject({ backups: [], unlisted: ["earlier-name"] });
});

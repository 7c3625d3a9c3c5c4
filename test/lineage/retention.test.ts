/** Retention and the schedule around a break in a cluster's history. */
import { expect, test } from "vitest";
import { numberOf } from "../../src/data/backup/names.ts";
import { readCatalogue } from "../../src/data/backup/catalogue.ts";
import { chooseBackup } from "../../src/data/backup/choose.ts";
import type { Store } from "../../src/data/backup/store.ts";
import { backupState } from "../../src/jobs/backup/backup-state.ts";
import { pruneBackups } from "../../src/jobs/backup/prune-backups.ts";
import { putBackup, storeWith } from "../backup/stores.ts";

const numbersIn = async (store: Store): Promise<number[]> =>
  (await readCatalogue(store)).backups.map(({ name }) => numberOf(name));

test("copies after a break take the place of no backup, and are reported until one counts again", async () => {
  const { store, world } = await storeWith({ every: "1h", keep: { last: 2 } });
  await putBackup(store, 1);
  const good = await putBackup(store, 2, { at: Date.now() - 5 * 3_600_000 });
  for (const number of [3, 4, 5]) await putBackup(store, number, { stale: true, lineage: { breaksFrom: good } });
  await pruneBackups(world, { oldHistory: true });
  expect(await numbersIn(store)).toEqual([5, 4, 2, 1]);
  expect(chooseBackup(await readCatalogue(store)).name).toBe(good);
  const broken = { latest: { name: good }, due: undefined, problems: [{ code: "E_BACKUP_BREAK" }] };
  expect(await backupState(world, { recent: true })).toMatchObject(broken);
  await putBackup(store, 6, { lineage: { after: good } });
  expect((await backupState(world)).problems).toEqual([]);
});

test("the last backups of each earlier history stay, until the operator releases them", async () => {
  const { store, world } = await storeWith({ keep: { last: 1 } });
  await putBackup(store, 1);
  await putBackup(store, 2);
  const first = await putBackup(store, 3, { proven: false });
  await putBackup(store, 4, { lineage: { after: first } });
  const second = await putBackup(store, 5, { lineage: { after: first } });
  await putBackup(store, 6, { stale: true, lineage: { breaksFrom: second } });
  for (const number of [7, 8]) await putBackup(store, number, { lineage: { after: second } });
  await pruneBackups(world);
  expect(await numbersIn(store)).toEqual([8, 6, 5, 3, 2]);
  await pruneBackups(world, { oldHistory: true });
  expect(await numbersIn(store)).toEqual([8]);
});

/** A copy of `--allow-stale` is listed, but stands in for a backup nowhere. */
import { expect, test } from "vitest";
import { numberOf } from "../../src/data/backup/names.ts";
import { readCatalogue } from "../../src/data/backup/catalogue.ts";
import { chooseBackup } from "../../src/data/backup/choose.ts";
import { backupState } from "../../src/jobs/backup/backup-state.ts";
import { pruneBackups } from "../../src/jobs/backup/prune-backups.ts";
import { putBackup, storeWith } from "./stores.ts";

test("it is chosen only by its name", async () => {
  const { store } = await storeWith();
  const first = await putBackup(store, 1, { stale: true });
  const alone = await readCatalogue(store);
  for (const which of ["proven", "latest"]) expect(() => chooseBackup(alone, which)).toThrow("only stale copies");
  const sound = await putBackup(store, 2);
  const stale = await putBackup(store, 3, { stale: true });
  for (const recent of [true, false]) {
    const catalogue = await readCatalogue(store, { recent });
    expect(["proven", "latest", "3"].map((which) => chooseBackup(catalogue, which).name)).toEqual([
      sound,
      sound,
      stale,
    ]);
  }
  expect(chooseBackup(await readCatalogue(store), first).name).toBe(first);
});

test("it is neither fresh nor proven, so a backup stays due and overdue", async () => {
  const { store, world } = await storeWith({ every: "1h" });
  const sound = await putBackup(store, 1, { at: Date.now() - 5 * 3_600_000 });
  await putBackup(store, 2, { stale: true });
  expect(await backupState(world, { recent: true })).toMatchObject({
    latest: { name: sound },
    proven: { name: sound },
    due: "backup",
    overdue: [expect.stringContaining("has no backup of the last 1h")],
    backups: [{ stale: "no quorum", provenAt: undefined, rpoMs: undefined, copies: [{ proven: false }] }, {}],
  });
});

test("retention keeps the newest three beside the backups that its rules keep", async () => {
  const { store, world } = await storeWith({ keep: { last: 2 } });
  for (const number of [1, 2, 3, 4, 5, 6, 7]) await putBackup(store, number, { stale: number > 3 });
  await pruneBackups(world);
  expect((await readCatalogue(store)).backups.map(({ name }) => numberOf(name))).toEqual([7, 6, 5, 3, 2]);
});

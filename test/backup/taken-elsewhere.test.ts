/** A cluster without a cluster file, whose last backup went to a location that only a flag has named. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { readCatalogue } from "../../src/data/backup/catalogue.ts";
import { chooseBackup } from "../../src/data/backup/choose.ts";
import { noteLastTaken } from "../../src/data/backup/last-taken.ts";
import type { Store } from "../../src/data/backup/store.ts";
import { laterElsewhereNotes } from "../../src/data/backup/taken-elsewhere.ts";
import { putBackup, storeWith, testFolder } from "./stores.ts";

const earlier = "2026-01-01T00:00:00.000Z";
const later = "2026-01-02T00:00:00.000Z";

async function afterBackupElsewhere(): Promise<{ usual: Store; url: string }> {
  const folder = testFolder();
  const url = join(folder, "elsewhere");
  const { store: usual } = await storeWith({}, {}, folder);
  const { store: other } = await storeWith({ to: [url] }, {}, folder);
  await putBackup(other, 2, { at: Date.parse(later) });
  await noteLastTaken({ ...other, keyWords: ["--identity", "/my key"] }, chooseBackup(await readCatalogue(other)));
  return { usual: { ...usual, keyWords: [] }, url };
}

test("an empty default location is not called no backup, and the flags are given", async () => {
  const { usual, url } = await afterBackupElsewhere();
  const catalogue = await readCatalogue(usual);
  expect(() => chooseBackup(catalogue)).toThrow(
    expect.objectContaining({
      code: "E_BACKUP_ABSENT",
      message: "there is no backup in the default location",
      next: `add \`--vault ${url} --identity '/my key'\` to the command`,
    }),
  );
});

test("an older backup in the default location comes with a note of the later one", async () => {
  const { usual, url } = await afterBackupElsewhere();
  await putBackup(usual, 1, { at: Date.parse(earlier) });
  const catalogue = await readCatalogue(usual);
  expect(laterElsewhereNotes(catalogue.takenElsewhere, chooseBackup(catalogue).manifest.takenAt)).toEqual([
    `This machine has stored a later backup in another location at ${later}. To use it, add \`--vault ${url} --identity '/my key'\`.`,
  ]);
  expect(laterElsewhereNotes(catalogue.takenElsewhere, "2026-01-03T00:00:00.000Z")).toEqual([]);
});

test("an operator who has named a location is not sent to another", async () => {
  const { usual } = await afterBackupElsewhere();
  expect((await readCatalogue({ ...usual, namedBy: "caller" })).takenElsewhere).toBeUndefined();
});

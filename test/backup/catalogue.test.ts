/** What a vault returns is never believed without a signature and a digest. */
import { appendFileSync, copyFileSync, existsSync, readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { folderOf, manifestOf, proofOf } from "../../src/data/backup/names.ts";
import { noteStored } from "../../src/data/backup/notes.ts";
import { readCatalogue } from "../../src/data/backup/catalogue.ts";
import { chooseBackup } from "../../src/data/backup/choose.ts";
import { fetchSnapshot } from "../../src/data/backup/fetch.ts";
import { flipByte } from "./site.ts";
import { putBackup, storeWith } from "./stores.ts";

const edit = (from: string | RegExp, to: string) => (path: string) =>
  writeFileSync(path, readFileSync(path, "utf8").replace(from, to));

test.each<[string, string, (path: string, older: string) => void]>([
  ["altered", "E_BACKUP_SIGNATURE", edit('"keys":3', '"keys":4')],
  ["unsigned", "E_BACKUP_SIGNATURE", edit(/\n.*/s, "\n")],
  ["cut", "E_BACKUP_DAMAGED", (path) => truncateSync(path, 50)],
  ["of a newer format", "E_BACKUP_FORMAT", edit('"format":1', '"format":99')],
  ["that of an older backup", "E_BACKUP_DAMAGED", (path, older) => copyFileSync(older, path)],
  ["changed to lead out of the vault", "E_BACKUP_DAMAGED", edit('"name":"backups', '"name":"../backups')],
  ["changed to name another cluster", "E_BACKUP_SIGNATURE", edit('"trial"', '"other"')],
  ["gone", "E_BACKUP_MISSING", (path) => rmSync(path)],
])("when the newest manifest is %s, an older backup is used only by its name", async (_, code, change) => {
  const { store, vault, at } = await storeWith();
  const [older, newer] = [await putBackup(store, 1), await putBackup(store, 2)];
  await noteStored(store, vault, newer);
  change(at(manifestOf(newer)), at(manifestOf(older)));
  const catalogue = await readCatalogue(store);
  for (const which of ["proven", "latest", newer])
    expect(() => chooseBackup(catalogue, which)).toThrow(expect.objectContaining({ code }));
  expect(chooseBackup(catalogue, "1").name).toBe(older);
});

test("another operator's backup counts with their public key, or as unproven if unsigned ones are allowed", async () => {
  const { store, vault, at } = await storeWith();
  await putBackup(store, 1);
  const seen = async (settings: object, allowUnsigned = false) =>
    (await readCatalogue((await storeWith({ to: [vault.url], ...settings }, { allowUnsigned })).store)).backups;
  expect(await seen({})).toEqual([]);
  expect(await seen({}, true)).toMatchObject([{ signed: false, proof: undefined }]);
  expect(await seen({ trust: [at("../signing/key.pub")] })).toMatchObject([{ signed: true, proof: { rtoMs: 900 } }]);
});

test("the proof of another backup proves nothing, and the number decides which backup is newer", async () => {
  const { store, at } = await storeWith();
  const [older, newer] = [await putBackup(store, 9_999), await putBackup(store, 10_000, { at: 0, proven: false })];
  copyFileSync(at(proofOf(older, 1)), at(proofOf(newer, 1)));
  const catalogue = await readCatalogue(store, { recent: true });
  expect([chooseBackup(catalogue).name, chooseBackup(catalogue, "latest").name]).toEqual([older, newer]);
});

test("in a shared vault, only the cluster file or a name says whose backup is meant", async () => {
  const { store, vault, folder } = await storeWith();
  const own = await putBackup(store, 1);
  await putBackup(store, 2, { cluster: "other" });
  expect(chooseBackup(await readCatalogue(store)).name).toBe(own);
  const all = await readCatalogue((await storeWith({}, { from: [vault.url] }, folder)).store);
  expect(() => chooseBackup(all)).toThrow("ambiguous: other, trial");
});

test.each<[string, (path: string) => void]>([
  ["flipped", flipByte],
  ["cut", (path) => truncateSync(path, 20)],
  ["extended", (path) => appendFileSync(path, "\0")],
  [
    "forged and padded",
    (path) => writeFileSync(path, Buffer.concat([gzipSync("x".repeat(24))], readFileSync(path).length)),
  ],
])("a snapshot that is %s is read from the next vault, or not at all", async (_, change) => {
  const { store, folder } = await storeWith({ to: ["one", "two"] });
  const name = await putBackup(store, 1);
  const backup = chooseBackup(await readCatalogue(store));
  change(join(folder, "one", folderOf(name), "snapshot.db.gz"));
  await fetchSnapshot(store, backup, join(folder, "good"));
  expect(readFileSync(join(folder, "good"), "utf8")).toBe(name);
  change(join(folder, "two", folderOf(name), "snapshot.db.gz"));
  await expect(fetchSnapshot(store, backup, join(folder, "bad"))).rejects.toMatchObject({ code: "E_BACKUP_DAMAGED" });
  expect(existsSync(join(folder, "bad"))).toBe(false);
});

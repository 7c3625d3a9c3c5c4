/**
 * Pins and their labels.
 * @module-tag slow
 */
import { readdirSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { readCatalogue } from "../../src/data/backup/catalogue.ts";
import { chooseBackup } from "../../src/data/backup/choose.ts";
import { pruneBackups } from "../../src/jobs/backup/prune-backups.ts";
import { changePin } from "../../src/jobs/backup/pin-backup.ts";
import { putBackup, storeWith } from "./stores.ts";

async function threeBackups() {
  const site = await storeWith({ to: ["a", "b"], keep: { last: 1 } });
  const names = [];
  for (const number of [1, 2, 3]) names.push(await putBackup(site.store, number));
  async function afterPruning() {
    await pruneBackups(site.world);
    return site.store.vaults.map(({ url }) =>
      readdirSync(`${url}/backups`)
        .map((name) => name[3])
        .join(""),
    );
  }
  const named = async (label: string) => chooseBackup(await readCatalogue(site.store), label).name;
  return { ...site, names, afterPruning, named };
}

test.each(["before-migration", "v3.5.30", "2027-01-01", "移行 まえ"])(
  "the pin %s keeps and names its backup, until it ends",
  async (label) => {
    const { world, names, afterPruning, named } = await threeBackups();
    await changePin(world, "1", { label });
    expect(await afterPruning()).toEqual(["13", "13"]);
    expect(await named(label)).toBe(names[0]);
    await changePin(world, label, undefined);
    await expect(named(label)).rejects.toMatchObject({ code: "E_BACKUP_ABSENT" });
    expect(await afterPruning()).toEqual(["3", "3"]);
  },
);

test.each([
  "latest",
  "Proven",
  "live",
  "12",
  "1e3",
  "0x1",
  "0001-20270101T0200Z-abcd",
  "",
  "-y",
  "a/b",
  "a@5",
  "a\u001b[2J",
  "x".repeat(65),
])("%j is no label", async (label) => {
  const { world } = await storeWith();
  await expect(changePin(world, "1", { label })).rejects.toThrow("cannot be a label");
});

test("a label names one backup, and stays when that is pinned again", async () => {
  const { world, names } = await threeBackups();
  await changePin(world, "1", { label: "old" });
  await expect(changePin(world, "2", { label: "old" })).rejects.toThrow(`${names[0]} has the label old`);
  expect((await changePin(world, "1", {})).pin).toEqual({ label: "old" });
});

test("the last change counts, also in a location that has missed it", async () => {
  const { world, store, vault, afterPruning } = await threeBackups();
  const inFirst = { ...world, backups: async () => ({ ...store, vaults: [vault] }) };
  await changePin(world, "1", {});
  await changePin(inFirst, "1", undefined);
  await changePin(inFirst, "2", {});
  expect(await afterPruning()).toEqual(["23", "23"]);
});

test("a record without a trusted signature keeps a backup, but neither names nor releases one", async () => {
  const { world, names, at, afterPruning, named } = await threeBackups();
  await changePin(world, "1", {});
  for (const object of [`backups/${names[0]}/unpin-99999999999.jsonl`, `backups/${names[1]}/pin-1.jsonl`])
    writeFileSync(at(object), `${JSON.stringify({ format: 1, object, label: "forged" })}\n`);
  expect(await afterPruning()).toEqual(["123", "123"]);
  await expect(named("forged")).rejects.toMatchObject({ code: "E_BACKUP_ABSENT" });
});

test("the label of another cluster in the same location names nothing", async () => {
  const { world, store } = await threeBackups();
  await changePin(world, "1", { label: "old" });
  const catalogue = await readCatalogue({ ...store, cluster: "etcd-c2", connected: { name: "etcd", clusterId: "c2" } });
  expect(() => chooseBackup(catalogue, "old")).toThrow("there is no backup old");
});

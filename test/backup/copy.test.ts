/**
 * Copies between locations. `diff` judges them.
 * @module-tag slow
 */
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, statSync, truncateSync } from "node:fs";
import { expect, onTestFinished, test, vi } from "vitest";
import type { Vault } from "../../src/adapters/vault/vault.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { noteStored, unfilled } from "../../src/data/backup/notes.ts";
import { readCatalogue } from "../../src/data/backup/catalogue.ts";
import { pruneBackups, pruneAhead, reasonsByBackup } from "../../src/jobs/backup/prune-backups.ts";
import { openWorld } from "../../src/world/open.ts";
import { openCluster } from "../../src/jobs/watch/open-cluster.ts";
import { dueCopies } from "../../src/serve/monitor/runs/backup-tasks.ts";
import { copyRound } from "../../src/jobs/backup/due-copies.ts";
import { backupState } from "../../src/jobs/backup/backup-state.ts";
import { copyInto, fillLocations } from "../../src/jobs/backup/copy-backups.ts";
import { changePin } from "../../src/jobs/backup/pin-backup.ts";
import { timelinesOf } from "../../src/jobs/watch/timeline.ts";
import { flipByte } from "./site.ts";
import { putBackup, specWith, storeWith } from "./stores.ts";

/** Daily backups in all locations but the last. */
async function lacking(count: number, backup: object = { to: ["a", "b"] }) {
  const site = await storeWith(backup);
  const { store } = site;
  const sources = store.vaults.slice(0, -1);
  const target = store.vaults.at(-1)!;
  const names = [];
  for (let day = 1; day <= count; day += 1)
    names.push(await putBackup({ ...store, vaults: sources }, day, { at: Date.UTC(2027, 0, 28 + day) }));
  const copy = (to = target) => copyInto({ ...store, vaults: [...sources, to] }, [to], undefined);
  const isEqual = () => spawnSync("diff", ["-r", sources.at(-1)!.url, target.url]).status === 0;
  return { ...site, target, names, copy, isEqual, snapshot: `backups/${names[0]}/snapshot.db.gz` };
}

const numbersIn = ({ url }: Vault) =>
  readdirSync(`${url}/backups`)
    .map((name) => name[3])
    .join("");

test.each([0, 1, 2, 3, 4])("a copy that ends after %i objects is no backup, and is continued", async (objects) => {
  const { world, store, target, copy, isEqual } = await lacking(1);
  await changePin(world, "1", { label: "old" });
  let left = objects;
  const create: Vault["create"] = (...args) =>
    (left -= 1) < 0 ? Promise.reject(new Error("killed")) : target.create(...args);
  await expect(copy({ ...target, create })).rejects.toThrow("killed");
  expect((await readCatalogue({ ...store, vaults: [target] })).backups).toEqual([]);
  expect(await copy()).toMatchObject({ copied: [{ hasData: true, hasProof: true, hasPin: true }], problems: [] });
  expect(isEqual()).toBe(true);
  expect(await copy()).toMatchObject({ copied: [], present: [{ vault: target.url }], problems: [] });
});

test.each([
  ["changed", flipByte],
  ["cut", (path: string) => truncateSync(path, 3)],
])("a %s source is named, and only the others are copied", async (_, damage) => {
  const { store, vault, target, names, at, snapshot, copy } = await lacking(2);
  damage(at(snapshot));
  const problem = { vault: vault.url, code: "E_BACKUP_DAMAGED", message: expect.stringContaining(snapshot) };
  expect(await copy()).toMatchObject({ problems: [problem], missing: [{ name: names[0] }] });
  expect((await readCatalogue(store)).backups[1]?.proof).toBeUndefined();
  expect(numbersIn(target)).toBe("2");
});

test("a sound source takes the place of a damaged one", async () => {
  const { vault, at, snapshot, copy, isEqual } = await lacking(1, { to: ["a", "b", "c"] });
  flipByte(at(snapshot));
  expect((await copy()).problems).toMatchObject([{ vault: vault.url }]);
  expect(isEqual()).toBe(true);
});

test("a cut part in the target is replaced", async () => {
  const { target, snapshot, copy, isEqual } = await lacking(1);
  await copy();
  truncateSync(`${target.url}/${snapshot}`, 3);
  expect((await copy()).problems).toEqual([]);
  expect(isEqual()).toBe(true);
});

test("a backup that is named is read in the target too", async () => {
  const { store, target, snapshot, copy, isEqual } = await lacking(1);
  await copy();
  flipByte(`${target.url}/${snapshot}`);
  await copyInto(store, [target], "1");
  expect(isEqual()).toBe(true);
});

test("a target that changes what it stores gets no backup", async () => {
  const { target, snapshot, copy } = await lacking(1);
  const create: Vault["create"] = (name, content) =>
    target.create(name, content).finally(() => flipByte(`${target.url}/${name}`));
  expect(await copy({ ...target, create })).toMatchObject({ copied: [], problems: [{ vault: target.url }] });
  expect(existsSync(`${target.url}/${snapshot}`)).toBe(false);
});

test("a schedule gives a location what its own `keep` retains, before another location gives that up", async () => {
  const policy = { keep: { last: 2 }, to: ["a", { url: "b", keep: { monthly: 12 } }] };
  const { world, store } = await lacking(6, policy);
  await changePin(world, "1", {});
  await pruneAhead(store, store.vaults);
  expect(numbersIn(store.vaults[0]!)).toBe("1356");
  await fillLocations(store, store.vaults);
  await pruneBackups(world);
  expect(store.vaults.map(numbersIn)).toEqual(["156", "136"]);
  expect((await fillLocations(store, store.vaults)).copied).toEqual([]);
});

const shortAndLong = { every: "1h", keep: { last: 1 }, to: ["a", { url: "b", keep: { last: 9 } }] };
const refuse = () => Promise.reject(new QuorateError("E_VAULT", "no answer"));

test.each([
  ["takes no copy", { create: refuse }],
  ["is away", { list: refuse }],
])("for a location that %s, another one holds a limited number of backups", async (_, fault) => {
  const { world, store, vault, target } = await lacking(6, shortAndLong);
  const troubled = { ...store, vaults: [vault, { ...target, ...fault }] };
  await fillLocations(troubled, troubled.vaults);
  const { decisions } = await pruneBackups({ backups: async () => troubled });
  expect(decisions[1]?.keptFor).toEqual(["not yet copied"]);
  expect(await pruneAhead(troubled, [vault])).toEqual([]);
  expect(numbersIn(vault)).toBe("3456");
  await fillLocations(store, store.vaults);
  await pruneBackups(world);
  expect(store.vaults.map(numbersIn)).toEqual(["6", "3456"]);
});

test("a backup by hand removes nothing that a new location is to get", async () => {
  const { world, store } = await lacking(6, shortAndLong);
  await pruneAhead(store, store.vaults);
  await putBackup(store, 7, { at: Date.UTC(2027, 2) });
  await pruneBackups(world);
  expect(store.vaults.map(numbersIn)).toEqual(["1234567", "7"]);
});

test("one missed contact drops none of the backups that are held", async () => {
  const { store, vault, target } = await lacking(6, shortAndLong);
  await noteStored(store, target, await putBackup(store, 7, { at: Date.UTC(2027, 2) }));
  await putBackup({ ...store, vaults: [vault] }, 8, { at: Date.UTC(2027, 3) });
  await pruneBackups({ backups: async () => ({ ...store, vaults: [vault, { ...target, list: refuse }] }) });
  expect(numbersIn(vault)).toBe("12345678");
});

test("a fill whose source has failed stays due, but only while there is a source", async () => {
  const { world, store, vault, target, snapshot } = await lacking(2, shortAndLong);
  const read: Vault["read"] = (name, ...rest) => {
    if (name === snapshot) throw new QuorateError("E_VAULT", "no answer", { where: vault.url });
    return vault.read(name, ...rest);
  };
  await fillLocations({ ...store, vaults: [{ ...vault, read }, target] }, [target]);
  expect(numbersIn(target)).toContain("2");
  expect((await backupState(world)).lacking).toEqual([target.url]);
  expect(await unfilled({ ...store, vaults: [target] })).toEqual([]);
});

test("the next tick continues a fill that was killed after the latest backup", async () => {
  const { world, store, vault, target, isEqual } = await lacking(2, shortAndLong);
  const create: Vault["create"] = (name, ...rest) =>
    name.includes("/0001") ? Promise.reject(new Error("killed")) : target.create(name, ...rest);
  const dying = { ...target, create };
  await expect(fillLocations({ ...store, vaults: [vault, dying] }, [dying, vault])).rejects.toThrow("killed");
  expect(numbersIn(target)).toBe("2");
  expect((await backupState(world)).lacking).toEqual([target.url]);
  await copyRound(world, {});
  expect(isEqual()).toBe(true);
  expect((await backupState(world)).lacking).toEqual([]);
});

test("serve plans copies alone, and none once the location is filled", async () => {
  const { world, folder, target } = await lacking(2, shortAndLong);
  const cluster = await openCluster({ open: openWorld, env: {} }, specWith(shortAndLong, folder), {
    observing: false,
  });
  onTestFinished(() => cluster.close());
  const { stages } = (await dueCopies.plan(cluster)).plan;
  expect(stages).toMatchObject([{ title: "copy backups", steps: [{ risk: "none" }, { risk: "none" }] }]);
  expect(stages[0]?.steps[1]?.title).toContain(target.url);
  await copyRound(world, {});
  expect((await dueCopies.plan(cluster)).plan.stages).toEqual([]);
});

test("a copy reports how much of a part it has sent and read back", async () => {
  const { store, target, names, at, snapshot } = await lacking(1);
  const progress = vi.fn<(...args: unknown[]) => void>();
  await copyInto(store, [target], undefined, { progress });
  const { size } = statSync(at(snapshot));
  for (const verb of ["copying", "checking"]) expect(progress).toHaveBeenCalledWith(size, size, `${verb} ${names[0]}`);
});

test("the timeline has each location's own copies, pins and breaks", async () => {
  const { world, store, vault, names } = await lacking(1);
  await changePin(world, "1", { label: "old" });
  await putBackup(store, 2, { proven: false });
  await putBackup({ ...store, vaults: [vault] }, 3, { lineage: { after: names[0] } });
  const timelines = await timelinesOf(store, await readCatalogue(store));
  expect(
    timelines.map(({ marks }) => marks.map(({ state, pin, isAfterBreak }) => [state, pin?.label, isAfterBreak])),
  ).toEqual([
    [
      ["tested", undefined, true],
      ["untested", undefined, undefined],
      ["tested", "old", undefined],
    ],
    [["untested", undefined, undefined]],
  ]);
});

test("the timeline tells a break that was meant from one that nobody has accepted", async () => {
  const { store } = await storeWith({ to: ["a"] });
  const first = await putBackup(store, 1);
  const restored = await putBackup(store, 2, { lineage: { after: first } });
  await putBackup(store, 3, { stale: true, lineage: { breaksFrom: restored } });
  const [timeline] = await timelinesOf(store, await readCatalogue(store));
  const breaks = timeline?.marks.filter(({ isAfterBreak }) => isAfterBreak);
  expect(breaks?.map(({ isAccepted }) => isAccepted)).toEqual([undefined, true]);
});

test("a backup has the reasons of all locations, each once", async () => {
  const { store } = await storeWith({ keep: { last: 1 }, to: ["a", { url: "b", keep: { daily: 2 } }] });
  for (const day of [1, 2, 3]) await putBackup(store, day, { at: Date.UTC(2027, 0, day) });
  const reasons = await reasonsByBackup(store, await readCatalogue(store));
  expect([...reasons.values()]).toEqual([["last", "last proven", "daily"], ["daily"], []]);
});

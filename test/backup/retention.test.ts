import { utimesSync } from "node:fs";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { newName, numberOf } from "../../src/data/backup/names.ts";
import { reasonsToKeep, type RestorePoint } from "../../src/data/backup/retention.ts";
import type { Keep } from "../../src/cluster-file/backup-spec.ts";
import { pruneBackups } from "../../src/jobs/backup/prune-backups.ts";
import { putBackup, storeWith } from "./stores.ts";

const kept = (points: readonly RestorePoint[], keep: Keep): RestorePoint[] =>
  points.filter(({ name }) => reasonsToKeep(points, keep).get(name)?.length !== 0);

/** 2 March 2026 is a Monday. */
const times = ["03-02T10:30", "03-02T10:00", "03-02T00:00", "03-01T23:59", "02-23T00:00", "02-22T12:00", "01-05T12:00"];

test.each<[Keep, number[]]>([
  [{ last: 2 }, [0, 1]],
  [{ hourly: 3 }, [0, 2, 3]],
  [{ daily: 3 }, [0, 3, 4]],
  [{ weekly: 3 }, [0, 3, 5]],
  [{ monthly: 9 }, [0, 4, 6]],
  [{ last: 2, monthly: 2 }, [0, 1, 4]],
])("%j keeps %j", (keep, expected) => {
  const points = times.map((time, index) => ({
    name: `${index}`,
    takenAt: `2026-${time}:00Z`,
    state: "proven" as const,
  }));
  expect(kept(points, keep).map(({ name }) => Number(name))).toEqual(expected);
});

test("with any clock, the newest good and the last proven backup stay, and a second run removes nothing", async () => {
  const point = fc.record({
    hour: fc.nat(3_000),
    state: fc.constantFrom("proven", "unproven", "damaged"),
    isExtra: fc.boolean(),
  });
  const rules = fc.record({ last: fc.nat(2), daily: fc.integer({ min: 1, max: 3 }), monthly: fc.nat(2) });
  await fc.assert(
    fc.property(fc.array(point), rules, (drawn, keep) => {
      const points = drawn.map(({ hour, state, isExtra }, index) => ({
        name: `${index}`,
        takenAt: new Date(hour * 3_600_000).toISOString(),
        state,
        isExtra,
      }));
      const left = kept(points, keep);
      expect(left.find(({ state }) => state === "proven")).toBe(points.find(({ state }) => state === "proven"));
      expect(left.find(({ state }) => state !== "damaged")).toBe(points.find(({ state }) => state !== "damaged"));
      expect(kept(left, keep)).toEqual(left);
    }),
  );
});

test("the rules count extra backups separately, and neither a pin nor a stale copy takes a place among them", () => {
  const extra = (name: string, day: number): RestorePoint => ({
    name,
    takenAt: `2026-03-0${day}T12:00:00Z`,
    state: "proven",
    isExtra: true,
  });
  const points = [
    { ...extra("stale", 3), isStale: true },
    { ...extra("pin", 3), isPinned: true },
    ...["fourth", "third", "second", "first"].map((name) => extra(name, 3)),
    { ...extra("nightly", 3), isExtra: false },
    extra("yesterday", 2),
    extra("older", 1),
  ];
  expect(Object.fromEntries(reasonsToKeep(points, { daily: 2 }))).toEqual({
    stale: ["stale copy"],
    pin: ["pinned", "last proven"],
    fourth: ["recent extra", "daily extra"],
    third: ["recent extra"],
    second: ["recent extra"],
    first: [],
    nightly: ["daily", "last proven"],
    yesterday: ["daily extra"],
    older: [],
  });
});

test("every regular backup that would stay without the extra ones stays with them, also around breaks", async () => {
  const point = fc.record({
    state: fc.constantFrom("proven", "unproven"),
    isExtra: fc.boolean(),
    isAfterBreak: fc.boolean(),
  });
  const rules = fc.record({ last: fc.nat(2), daily: fc.integer({ min: 1, max: 3 }) });
  await fc.assert(
    fc.property(fc.array(point, { maxLength: 30, size: "max" }), rules, (drawn, keep) => {
      const points = drawn.map((one, index) => ({
        ...one,
        name: `${index}`,
        takenAt: new Date((30 - index) * 5 * 3_600_000).toISOString(),
        isStale: one.isAfterBreak,
        history: `${Math.floor(index / 10)}`,
      }));
      const regular = points.filter(({ isExtra }) => !isExtra);
      expect(kept(points, keep)).toEqual(expect.arrayContaining(kept(regular, keep)));
    }),
  );
});

test("pruning removes whole chains and old attempts, nothing of others, and what the dry run showed", async () => {
  const { store, world, vault, at } = await storeWith({ keep: { last: 1 } });
  for (const number of [1, 2, 3, 4, 5]) {
    const name = await putBackup(store, number, { proven: number <= 3 });
    if (number <= 2) await vault.create(`archive/${name}/segment`, []);
  }
  await putBackup(store, 6, { cluster: "other" });
  await putBackup((await storeWith({ to: [vault.url] })).store, 7);
  for (const number of [8, 9]) {
    const attempt = `backups/${newName(number, 0)}/snapshot.db`;
    await vault.create(attempt, []);
    if (number === 8) utimesSync(at(attempt), 0, 0);
  }
  const numbers = async (folder: string) => [
    ...new Set((await vault.list(folder)).map(({ name }) => numberOf(name.slice(folder.length)))),
  ];
  const shown = await pruneBackups(world, { dryRun: true });
  expect(await numbers("backups/")).toHaveLength(9);
  expect(await pruneBackups(world)).toEqual(shown);
  expect([await numbers("backups/"), await numbers("archive/")]).toEqual([[2, 3, 5, 6, 7, 9], [2]]);
});

/**
 * `backup.at` and `backup.zone`.
 * @module-tag slow
 */
import { describe, expect, test } from "vitest";
import { scheduleOf } from "../../src/data/backup/schedule.ts";
import { stateOf } from "../../src/data/backup/state.ts";
import { parseSpec } from "../../src/cluster-file/load.ts";
import { readCatalogue } from "../../src/data/backup/catalogue.ts";
import { pruneBackups } from "../../src/jobs/backup/prune-backups.ts";
import { dueAt } from "../../src/serve/monitor/schedule/due.ts";
import { putBackup, specWith, storeWith } from "./stores.ts";

const scheduleAt = (at: string, zone?: string) => scheduleOf(specWith({ at, zone }).backup)!;

test.each([
  ["2027-03-02T16:59Z", undefined, []],
  ["2027-03-02T17:00Z", "backup", []],
  ["2027-03-02T19:01Z", "backup", [expect.stringContaining("has no backup since 2027-03-03 02:00 Asia/Tokyo")]],
])("after a backup by hand, two o'clock in Tokyo holds: at %s, %s is due", async (now, due, overdue) => {
  const { store } = await storeWith({ at: "2:00", zone: "Asia/Tokyo" });
  await putBackup(store, 1, { at: Date.parse("2027-03-02T10:00Z") });
  const state = stateOf(await readCatalogue(store), store.settings, Date.parse(now));
  expect(state).toMatchObject({ due, overdue, nextAt: "2027-03-02T17:00:00.000Z" });
});

test("a schedule for weekdays is not overdue at the weekend", () => {
  const friday = Date.parse("2027-01-01T02:00:05Z");
  expect(scheduleAt("0 2 * * MON-FRI").overdueAfter(friday)).toBe(Date.parse("2027-01-04T04:00Z"));
});

describe.each([
  ["a timer", (schedule: ReturnType<typeof scheduleAt>, last: number) => schedule.dueAfter(last)],
  [
    "serve",
    ({ everyMs, nextAfter }: ReturnType<typeof scheduleAt>, last: number) =>
      dueAt(everyMs, last, undefined, last, nextAfter),
  ],
])("%s", (_, dueOf) => {
  /** @returns the local days of the backups, with a look every five minutes for three days */
  function daysOf(at: string, zone: string, from: number, last = from) {
    const schedule = scheduleAt(at, zone);
    const days = [];
    for (let now = from; now < from + 3 * 86_400_000; now += 300_000) {
      if (now < dueOf(schedule, last)) continue;
      last = now + 2_000;
      days.push(new Date(now).toLocaleDateString("sv", { timeZone: zone }));
    }
    return days;
  }

  test.each([
    ["Europe/Berlin", "2027-03-26T12:00+01:00"],
    ["Europe/Berlin", "2027-10-29T12:00+02:00"],
    ["America/New_York", "2027-03-12T12:00-05:00"],
    ["America/New_York", "2027-11-05T12:00-04:00"],
    ["America/Santiago", "2027-09-03T12:00-04:00"],
    ["Australia/Lord_Howe", "2027-04-02T12:00+11:00"],
  ])("takes one backup a day while the clocks change in %s after %s", (zone, from) => {
    for (const at of ["00:00", "01:30", "02:00", "30 2 * * *", "03:00"]) {
      const days = daysOf(at, zone, Date.parse(from));
      expect([at, days.length, new Set(days).size]).toEqual([at, 3, 3]);
    }
  });

  test("makes up for a missed month once", () => {
    const days = daysOf("02:00", "UTC", Date.parse("2027-02-01T12:00Z"), Date.parse("2027-01-01"));
    expect(days).toEqual(["2027-02-01", "2027-02-02", "2027-02-03", "2027-02-04"]);
  });
});

test.each([
  ["02:00", 300_000],
  ["@daily", 300_000],
  ["17 * * * *", 60_000],
])("a timer for %s asks every %i ms of the clock", (at, everyMs) => {
  expect(scheduleAt(at).tick).toEqual({ everyMs, isOnTheClock: true });
});

test.each([
  ["at: 25:00", "no time of day"],
  ["at: 2027-05-05T01:00:00", "no time of day"],
  ["at: 0 2 * *", "this has 4"],
  ["at: 0 0 2 * * *", "this has 6"],
  ["at: 0 25 * * *", "hour: 25"],
  ["at: 0 0 31 2 *", "no day has this date"],
  ["at: 02:00\n  every: 1h", "two schedules"],
  ["zone: Tokyo", "zone cannot be"],
  ["to: [{ url: a, keep: { daily: 0 } }]", "no rule keeps"],
  ["to: [{ url: a, keep: { last: 1, dayly: 1 } }]", "no field `dayly`"],
  ["to: [{ keep: { daily: 1 } }]", "`url` is missing"],
  ["to: [a, { url: ./a }]", "listed twice"],
])("%j is refused with its line", (line, message) => {
  const text = `hosts: local\nmembers: { a: {}, b: {}, c: {} }\nbackup:\n  ${line}\nname: trial\n`;
  const problem = { message: expect.stringContaining(message), details: expect.objectContaining({ line: 4 }) };
  expect(() => parseSpec(text, { file: "/site/cluster.yaml" })).toThrow(
    expect.objectContaining({ problems: [expect.objectContaining(problem)] }),
  );
});

test.each([
  ["UTC", ["0003", "0002"]],
  ["Asia/Tokyo", ["0003", "0001"]],
])("`keep` counts the days of %s", async (zone, kept) => {
  const { world, store } = await storeWith({ zone, keep: { daily: 2 } });
  for (const [index, time] of ["01T14:00", "01T16:00", "02T01:00"].entries())
    await putBackup(store, index + 1, { at: Date.parse(`2027-03-${time}Z`) });
  await pruneBackups(world);
  expect((await readCatalogue(store)).backups.map(({ name }) => name.slice(0, 4))).toEqual(kept);
});

test.each([
  ["at: */5 * * * *", "next", "put quotes"],
  ["every: 0 2 * * *", "expected", "backup.at"],
])("%j gets a hint", (line, field, hint) => {
  const text = `name: trial\nhosts: local\nmembers: { a: {}, b: {}, c: {} }\nbackup:\n  ${line}\n`;
  const details = expect.objectContaining({ [field]: expect.stringContaining(hint) });
  expect(() => parseSpec(text, { file: "/site/cluster.yaml" })).toThrow(
    expect.objectContaining({ problems: [expect.objectContaining({ details })] }),
  );
});

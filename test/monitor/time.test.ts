import { afterEach, describe, expect, test, vi } from "vitest";
import { parseSpec } from "../../src/cluster-file/load.ts";
import { addPoint, historyOf, type Points } from "../../src/serve/monitor/history.ts";
import { Reading } from "../../src/serve/monitor/observe/reading.ts";
import { dueAt } from "../../src/serve/monitor/schedule/due.ts";
import { nextOpen } from "../../src/serve/monitor/schedule/window.ts";

afterEach(() => void vi.useRealTimers());

const maintenanceOf = (fields: string) =>
  parseSpec(`name: a\nmembers: { a: 10.0.0.1, b: 10.0.0.2, c: 10.0.0.3 }\nmaintenance: { ${fields} }`, {
    file: "a.yaml",
  }).maintenance;

// 2026-03-27 is a Friday; two days later, Berlin's clocks skip from 02:00 to 03:00.
test.each([
  ["02:00-04:00", "UTC", "03-27T03:59", "03-27T03:59"],
  ["02:00-04:00", "UTC", "03-27T04:00", "03-28T02:00"],
  ["Mon-Fri 23:00-01:00", "UTC", "03-28T00:30", "03-28T00:30"],
  ["Mon-Fri 23:00-01:00", "UTC", "03-28T01:00", "03-30T23:00"],
  ["Sun-Mon,Wed 02:00-04:00", "Asia/Tokyo", "03-27T00:00", "03-28T17:00"],
  ["Sun 02:00-04:00", "Europe/Berlin", "03-27T00:00", "03-29T01:00"],
  ["Sun 05:00-05:30", "Europe/Berlin", "03-27T00:00", "03-29T03:00"],
  ["Sun 02:00-03:00", "Europe/Berlin", "03-27T00:00", "03-29T01:00"],
  ["Sun 02:00-03:00", "Europe/Berlin", "03-29T01:59", "03-29T01:59"],
  ["Sun 02:00-03:00", "Europe/Berlin", "03-29T02:00", "04-05T00:00"],
  ["Sun 03:00-03:10", "Europe/Berlin", "03-29T00:45", "03-29T01:00"],
  ["Sun 02:15-02:45", "America/New_York", "03-07T00:00", "03-08T07:15"],
  ["Sun 02:00-02:30", "Europe/Berlin", "10-25T00:30", "10-25T01:00"],
  ["22:00-24:00", "UTC", "03-27T23:59", "03-27T23:59"],
  ["22:00-24:00", "UTC", "03-28T00:00", "03-28T22:00"],
  ["Sat, Sun 2:00-4:00", "Asia/Kolkata", "03-27T00:00", "03-27T20:30"],
])("the window %s in %s, seen at %s, is open at %s", (window, zone, from, open) => {
  const next = nextOpen(maintenanceOf(`window: "${window}", zone: ${zone}`), Date.parse(`2026-${from}Z`));
  expect(new Date(next).toISOString()).toBe(`2026-${open}:00.000Z`);
});

test.each(["window: Sunday", "window: 25:00-26:00", "zone: Mars/Olympus"])("%s is refused", (field) => {
  expect(() => maintenanceOf(field)).toThrow(/E_SPEC/);
});

test.each([
  ["never done", 0, undefined, 1000],
  ["missed many times", 100, undefined, 160],
  ["done by somebody else", 990, [900, 0], 1050],
  ["failed once", 100, [999, 1], 1000],
  ["failed three times", 100, [999, 3], 1003],
  ["done in the future", 9000, [9000, 0], 1000],
] as const)("an hourly job that was %s is due at the right minute", (_, done, attempt, due) => {
  const minute = 60_000;
  const last = attempt && { at: attempt[0] * minute, endedAt: 0, failures: attempt[1], ok: false, message: "" };
  expect(dueAt(60 * minute, done * minute, last, 1000 * minute)).toBe(due * minute);
});

test("an observation that is not renewed becomes stale and unknown", async () => {
  const reading = new Reading<{ fine: boolean }>(5_000);
  await reading.take(async () => ({ fine: true }));
  expect(reading.fresh).toEqual({ fine: true });
  vi.setSystemTime(Date.now() + 60_000);
  expect([reading.fresh, reading.freshness.stale]).toEqual([undefined, true]);
});

describe("the history", () => {
  function after(observations: readonly (readonly [seconds: number, lag: number, name?: string])[]) {
    const points: Points = { names: [], older: [], recent: [] };
    for (const [seconds, lag, name = "a"] of observations) {
      const members = [{ name, lag, url: "", role: "leader", desired: true } as const];
      addPoint(points, { at: seconds * 1000, leaderChanges: 0, members }, 45_000);
    }
    return historyOf(points);
  }

  test("is bounded, and keeps the peaks of a day", () => {
    const { at, members } = after(Array.from({ length: 50_000 }, (_, n) => [n * 5, n === 33_333 ? 77 : 0]));
    expect(at).toHaveLength(408);
    expect(members["a"]?.lag).toContain(77);
  });

  const [early, late] = [
    [5, 1],
    [500, 2],
  ] as const;

  test("shows a time without observations as unknown", () => {
    expect(after([early, late]).members["a"]?.lag).toEqual([1, null, 2]);
  });

  test("stays in order when the clock is set back", () => {
    expect(after([late, early]).at).toEqual([5000]);
  });

  test("does not give a new member the values of a former one", () => {
    expect(after([early, [10, 2, "b"]]).members["b"]?.lag).toEqual([null, 2]);
  });
});

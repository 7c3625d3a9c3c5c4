import { expect, it, onTestFinished, vi } from "vitest";
import { parseMoment, time } from "../../src/cli/moment-options.ts";
import { days, seconds } from "../../src/cli/verb.ts";

it("an option in seconds or days takes a bare number, or a time with a unit", () => {
  expect(["5", "0.5", "500ms", "30s", "5min"].map(seconds)).toEqual([5, 0.5, 0.5, 30, 300]);
  expect(["90", "90d", "2y"].map(days)).toEqual([90, 90, 730]);
});

it("a time that the option cannot have is refused", () => {
  for (const text of ["0s", "2d", "1M", ""]) expect(() => seconds(text)).toThrow("at most a day");
  expect(() => days("36h")).toThrow("a whole number of days");
});

it("a point in time may be a duration ago", () => {
  vi.useFakeTimers({ now: Date.parse("2026-03-14T09:30:00Z"), toFake: ["Date"] });
  onTestFinished(() => void vi.useRealTimers());
  const times = ["10 minutes ago", "10m ago", "an hour ago", "1 hour 30 minutes AGO"].map(time);
  expect(times.map((at) => new Date(at).toISOString().slice(11, 16))).toEqual(["09:20", "09:20", "08:30", "08:00"]);
  expect(parseMoment("@1d ago").time).toBe(Date.parse("2026-03-13T09:30:00Z"));
  for (const text of ["10 minutes", "ago", "1M ago", "99y ago"]) expect(() => time(text)).toThrow('or "10m ago"');
});

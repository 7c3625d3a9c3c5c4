import { afterEach, expect, it, vi } from "vitest";
import { ticksBetween } from "../../src/serve/page/charts/ticks.ts";

afterEach(() => void vi.unstubAllEnvs());

it.each([
  ["UTC", "2027-01-02T10:00:40", "2027-01-02T10:07:10", ["2 10:02", "2 10:04", "2 10:06"]],
  ["Asia/Kolkata", "2027-01-01T09:13", "2027-01-02T09:13", ["1 12:00", "1 18:00", "2 00:00", "2 06:00"]],
  ["Europe/Berlin", "2027-03-26T09:13", "2027-03-30T09:13", ["27 00:00", "28 00:00", "29 00:00", "30 00:00"]],
])("labels round times at equal steps in %s", (zone, from, to, expected) => {
  vi.stubEnv("TZ", zone);
  const dates = ticksBetween(Date.parse(from), Date.parse(to)).ticks.map((at) => new Date(at));
  expect(dates.map((date) => `${date.getDate()} ${date.toTimeString().slice(0, 5)}`)).toEqual(expected);
});

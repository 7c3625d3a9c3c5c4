import { expect, it } from "vitest";
import { days, seconds } from "../../src/cli/verb.js";

it("an option in seconds or days takes a bare number, or a time with a unit", () => {
  expect(["5", "0.5", "500ms", "30s", "5min"].map(seconds)).toEqual([5, 0.5, 0.5, 30, 300]);
  expect(["90", "90d", "2y"].map(days)).toEqual([90, 90, 730]);
});

it("a time that the option cannot have is refused", () => {
  for (const text of ["0s", "2d", "1M", ""]) expect(() => seconds(text)).toThrow("at most a day");
  expect(() => days("36h")).toThrow("a whole number of days");
});

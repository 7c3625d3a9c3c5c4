import * as fc from "fast-check";
import { expect, test } from "vitest";
import { everyPoint, explores, onVersion, seed, spreadPoints } from "./matrix.ts";

test("fast-check has the seed of the run, which is 1 outside of an exploration", () => {
  expect(fc.readConfigureGlobal().seed).toBe(seed);
  expect(seed).toBe(explores ? Number(process.env["QUORATE_EXPLORE"]) : 1);
});

test("a test has its one version, and every minor version in an exploration", () => {
  expect(onVersion("3.6.16")).toEqual(explores ? ["3.4.23", "3.5.30", "3.6.16", "3.7.3"] : ["3.6.16"]);
});

test("kill points are spread evenly, and are never none", () => {
  expect(spreadPoints("a", 12, 3)).toEqual(explores ? everyPoint(12) : [3, 7, 11]);
  for (const label of ["a", "b", "c", "d"])
    for (const count of everyPoint(9)) expect(spreadPoints(label, count, 1).length).toBe(explores ? count : 1);
});

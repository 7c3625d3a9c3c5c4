import { expect, test } from "vitest";
import { readDurations } from "./durations.ts";
import { filesOf } from "./files.ts";
import { jobsOf, scriptsOf, type Job } from "./jobs.ts";
import { coreSecondsOf, jobsOfPart } from "./parts.ts";

const all = jobsOf(filesOf("all"), scriptsOf.all, readDurations());

const partsOf = (jobs: readonly Job[], count: number): Job[][] =>
  Array.from({ length: count }, (_, index) => jobsOfPart(jobs, { index: index + 1, count }));

const namesOf = (jobs: readonly Job[]): string[] => jobs.map(({ name }) => name).sort();

const job = (name: string, weight: number): Job => ({ kind: "check", name, script: name, weight, expectedSeconds: 60 });

test.each([1, 2, 7])("%i parts have every job exactly once", (count) => {
  expect(namesOf(partsOf(all, count).flat())).toEqual(namesOf(all));
});

test("the longest of eight parts takes at most 2 % more than the shortest", () => {
  const loads = partsOf(all, 8).map((part) => part.reduce((sum, one) => sum + coreSecondsOf(one), 0));
  expect(Math.max(...loads) / Math.min(...loads)).toBeLessThan(1.02);
});

test("the order in which the jobs are found changes no part", () => {
  expect(partsOf(all.toReversed(), 5).map(namesOf)).toEqual(partsOf(all, 5).map(namesOf));
});

test("a job that runs alone counts as much as two that share the machine", () => {
  const parts = partsOf([job("a", 1), job("b", 1), job("c", Infinity)], 2);
  expect(parts.map(namesOf)).toEqual([["c"], ["a", "b"]]);
});

test("parts beyond the number of jobs are empty", () => {
  expect(partsOf([job("a", 1)], 3).map(namesOf)).toEqual([["a"], [], []]);
});

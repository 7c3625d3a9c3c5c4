import { expect, test } from "vitest";
import type { Job } from "./jobs.ts";
import type { Entry } from "./ledger.ts";
import { jobsWithin, overdueFirst } from "./overdue.ts";

const job = (name: string, expectedSeconds: number, files = [name]): Job => {
  return { kind: "tests", tier: "e2e", name, files, weight: 1, expectedSeconds };
};

const entry = (name: string, at: string, more: Partial<Entry> = {}): Entry => {
  return { name, at, result: "passed", wallSeconds: 1, cpuSeconds: 1, ...more };
};

const namesOf = (jobs: readonly Job[]) => jobs.map(({ name }) => name);

test("what has never passed comes first, then the oldest pass, and on one day the shortest", () => {
  const jobs = [job("recent", 1), job("old, long", 90), job("old, short", 9), job("new, long", 500), job("new", 50)];
  const ledger = [
    entry("recent", "2026-01-01T00:00:00Z"),
    entry("old, long", "2026-02-01T01:00:00Z"),
    entry("old, short", "2026-02-01T23:00:00Z"),
    entry("recent", "2026-03-01T00:00:00Z"),
  ];
  expect(namesOf(overdueFirst(jobs, ledger))).toEqual(["new", "new, long", "old, short", "old, long", "recent"]);
});

test("a failure and an exploration are no pass", () => {
  const ledger = [
    entry("passed", "2026-01-01T00:00:00Z"),
    entry("failed", "2026-03-01T00:00:00Z", { result: "failed" }),
    entry("explored", "2026-03-01T00:00:00Z", { explored: 7 }),
  ];
  const ordered = overdueFirst([job("passed", 1), job("failed", 2), job("explored", 3)], ledger);
  expect(namesOf(ordered)).toEqual(["failed", "explored", "passed"]);
});

test("a job of several files is as overdue as its oldest file", () => {
  const ledger = [
    entry("a", "2026-01-01T00:00:00Z"),
    entry("single", "2026-02-01T00:00:00Z"),
    entry("b", "2026-03-01T00:00:00Z"),
  ];
  expect(namesOf(overdueFirst([job("single", 1), job("both", 9, ["b", "a"])], ledger))).toEqual(["both", "single"]);
});

test("the jobs of a minute on two cores leave out what is too long, and what no longer fits", () => {
  const jobs = [job("too long", 61), job("a", 50), job("b", 50), job("no room", 30), job("c", 20)];
  expect(namesOf(jobsWithin(jobs, 60, 2))).toEqual(["a", "b", "c"]);
});

import { expect, test } from "vitest";
import { readDurations } from "./durations.ts";
import { filesOf } from "./files.ts";
import { jobsOf } from "./jobs.ts";

const testJobsOf = (files: readonly string[]) =>
  jobsOf(files, [], readDurations()).filter((job) => job.kind === "tests");

test.each(["quick", "gate", "all"] as const)("each file of the set %s is in one job", (set) => {
  const files = testJobsOf(filesOf(set)).flatMap((job) => job.files);
  expect(files.sort()).toEqual(filesOf(set));
});

test("a file that mostly waits takes half the room of one that works", () => {
  const file = "test/cli/life.e2e.test.ts";
  const weightAt = (cpuSeconds: number) => jobsOf([file], [], { [file]: { wallSeconds: 100, cpuSeconds } })[0]?.weight;
  expect([weightAt(20), weightAt(70)]).toEqual([1 / 3, 2 / 3]);
});

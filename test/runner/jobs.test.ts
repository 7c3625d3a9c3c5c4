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

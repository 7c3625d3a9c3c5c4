import { availableParallelism } from "node:os";
import { expect, test } from "vitest";
import { readDurations } from "./durations.ts";
import { filesOf } from "./files.ts";
import { jobsOf } from "./jobs.ts";
import { fits } from "./queue.ts";
import { hasTag } from "./tags.ts";

const testJobsOf = (files: readonly string[]) =>
  jobsOf(files, [], readDurations()).filter((job) => job.kind === "tests");

test.each(["quick", "gate", "all"] as const)("each file of the set %s is in one job", (set) => {
  const files = testJobsOf(filesOf(set)).flatMap((job) => job.files);
  expect(files.sort()).toEqual(filesOf(set));
});

test("a control plane runs beside slow unit tests, and never beside another one", () => {
  const jobs = testJobsOf(filesOf("all"));
  const first = jobs.findIndex(({ files }) => files.some((file) => hasTag(file, "control-plane")));
  const [slow, plane] = [jobs[first - 1]!, jobs[first]!];
  const cores = Math.max(2, availableParallelism());
  expect(slow.tier).toBe("slow");
  expect([slow, plane].map(({ weight }) => fits(plane.weight, [weight], cores))).toEqual([true, false]);
});

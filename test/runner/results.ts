/** Judges a job by its report. Whatever did not run, did not complete, or failed without a message is a failure. */
import type { Line } from "./report.ts";

/** stalled: the runner has killed it, because no test ended for a long time. */
export type Exit = "ok" | "failed" | "stalled";

export interface Count {
  readonly passed: number;
  /** One line for each. */
  readonly failures: readonly string[];
}

export function countFile(file: string, lines: readonly Line[]): Count {
  const tests = lines.flatMap((line) => (line.kind === "test" && line.file === file ? [line] : []));
  const failed = tests.filter(({ state }) => state === "failed");
  const notRun = tests.filter(({ state }) => state !== "failed" && state !== "passed");
  const failures = [
    ...failed.map(({ test, why }) => `${file} > ${test}: ${why}`),
    ...notRun.map(({ test }) => `${file} > ${test} did not run`),
  ];
  const hasEnded = lines.some((line) => line.kind === "file ended" && line.file === file);
  if (!hasEnded) failures.push(`${file} did not complete`);
  else if (tests.length === 0) failures.push(`${file} has no test`);
  return { passed: tests.filter(({ state }) => state === "passed").length, failures };
}

/** @returns the failures that belong to no file. With one of these, no file of the job has passed. */
export function failuresOfJob(name: string, lines: readonly Line[], exit: Exit): string[] {
  if (exit === "stalled") return [`${name} was killed, because no test ended for a long time`];
  if (!lines.some(({ kind }) => kind === "run ended")) return [`${name}: vitest did not complete`];
  const failed = lines.flatMap((line) => (line.kind === "test" && line.state === "failed" ? [line] : []));
  if (exit === "failed" && failed.length === 0) return [`${name}: vitest failed without an error message`];
  return failed.filter(({ file }) => file === "").map(({ test, why }) => `${name} > ${test}: ${why}`);
}

export function sumOf(counts: readonly Count[]): Count {
  return {
    passed: counts.reduce((sum, { passed }) => sum + passed, 0),
    failures: counts.flatMap(({ failures }) => failures),
  };
}

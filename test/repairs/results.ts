/** The results of a run are one line of JSON for each attempt at a case. */
import { existsSync, readFileSync } from "node:fs";
import type { RepairCase } from "./case.ts";
import { describeTraits } from "./generate.ts";
import type { Verdict } from "./run-case.ts";

export interface Result extends Verdict {
  readonly case: RepairCase;
  /** A result without one is of the checkout. */
  readonly release?: string | undefined;
  readonly acts: readonly string[];
  readonly seconds: number;
  readonly directory: string;
}

export const isPass = ({ outcome }: Verdict): boolean => outcome !== "failed" && outcome !== "error";

export function readResults<Line = Result>(path: string): Line[] {
  const lines = existsSync(path) ? readFileSync(path, "utf8").split("\n").filter(Boolean) : [];
  return lines.map((line) => JSON.parse(line) as Line);
}

export const latestResults = (results: readonly Result[]): Result[] => [
  ...new Map(results.map((result) => [result.case.id, result])).values(),
];

export function resultLine({ outcome, case: one, seconds, rehearsal, acts, complaint }: Result): string {
  const parts = [
    `${outcome.padEnd(6)} ${one.id}`,
    `${seconds} s`,
    describeTraits(one),
    rehearsal,
    acts.join(" > "),
    complaint,
  ];
  return parts.filter(Boolean).join(" | ");
}

/** An error of the generator is no attempt of quorate's. */
export function summaryLines(results: readonly Result[]): string[] {
  const latest = latestResults(results);
  const first = latestResults(results.filter(({ outcome }) => outcome !== "error").toReversed());
  const count = (outcome: Verdict["outcome"]): number => latest.filter((result) => result.outcome === outcome).length;
  const promises = first.filter(({ rehearsal, outcome }) => rehearsal === "would work" && outcome === "failed");
  const alarms = first.filter(
    ({ rehearsal = "would work", outcome }) => rehearsal !== "would work" && outcome === "passed",
  );
  return [
    ...latest.filter((result) => !isPass(result)).map(({ outcome, directory }) => `${outcome}: ${directory}`),
    `cases: ${latest.length}; repaired: ${count("passed")}; healed by themselves: ${count("healed")}`,
    `stopped by a script, as foreseen: ${count("foreseen")}; failed: ${count("failed")}; errors of the generator: ${count("error")}`,
    `passed at the first attempt: ${first.filter(isPass).length} of ${first.length}`,
    `rehearsals that passed before a failed repair: ${promises.length}`,
    `rehearsals that did not pass before a repair that worked: ${alarms.length}`,
  ];
}

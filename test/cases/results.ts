/** The file of results has one line of JSON for each attempt at a case. */
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Named, Result, Verdict } from "./kind.ts";

export const isFailure = ({ outcome }: Verdict): boolean => outcome === "failed" || outcome === "error";

export function readResults<Case extends Named>(path: string): Result<Case>[] {
  const lines = existsSync(path) ? readFileSync(path, "utf8").split("\n").filter(Boolean) : [];
  return lines.map((line) => JSON.parse(line) as Result<Case>);
}

export const addResult = (path: string, result: Result): void => appendFileSync(path, `${JSON.stringify(result)}\n`);

/** Each attempt has a directory of its own, beside the file of results. */
export function nextDirectory(path: string, { id }: Named): string {
  const earlier = readResults(path).filter((result) => result.case.id === id).length;
  return join(`${path.replace(/\.jsonl$/, "")}-cases`, earlier === 0 ? id : `${id}.${earlier + 1}`);
}

export const latestResults = <Case extends Named>(results: readonly Result<Case>[]): Result<Case>[] => [
  ...new Map(results.map((result) => [result.case.id, result])).values(),
];

export function describeResult(result: Result, description: string): string {
  const { outcome, case: one, seconds, labels = [], acts, complaint, directory } = result;
  const head = [`${outcome.padEnd(7)} ${one.id}`, `${seconds} s`, description, ...new Set(labels)];
  const details = [acts.join(" > "), complaint, isFailure(result) && directory];
  return [head.filter(Boolean).join(" | "), ...details.filter(Boolean)].join("\n    ");
}

/** A blind score counts first attempts. One without a verdict on quorate is none. */
export function summaryLines(results: readonly Result[]): string[] {
  const latest = latestResults(results);
  const judged = results.filter(({ outcome }) => outcome === "passed" || outcome === "failed");
  const first = latestResults(judged.toReversed());
  const count = (among: readonly Result[], outcome: Verdict["outcome"]): number =>
    among.filter((result) => result.outcome === outcome).length;
  const ofOutcomes = (["passed", "failed", "skipped"] as const).map((one) => `${one}: ${count(latest, one)}`);
  const labels = first.flatMap((result) => result.labels ?? []).toSorted();
  return [
    ...latest.filter(isFailure).map(({ outcome, directory }) => `${outcome}: ${directory}`),
    [`cases: ${latest.length}`, ...ofOutcomes, `errors of the generator: ${count(latest, "error")}`].join("; "),
    `passed at the first attempt: ${count(first, "passed")} of ${first.length}`,
    ...[...Map.groupBy(labels, (label) => label)].map(([label, { length }]) => `  ${label}: ${length}`),
  ];
}

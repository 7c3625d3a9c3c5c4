/** Every result of every run of this user, one line of JSON each. `test:all` continues from it. */
import { appendFileSync, existsSync, mkdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { testCache } from "../../scripts/test-cache.mjs";
import type { Duration } from "./durations.ts";

export interface Entry extends Duration {
  /** A test file, its `partialName`, or a check. A unit file shares its process, so its CPU time is 0. */
  readonly name: string;
  readonly result: "passed" | "failed";
  readonly at: string;
  /** git's hash of the working tree; absent when it changed during the job. */
  readonly tree?: string | undefined;
  /** HEAD of that tree. */
  readonly commit?: string | undefined;
  /** The seed, in a run of `test:explore`. */
  readonly explored?: number | undefined;
}

export const ledgerPath: string = join(testCache, "ledger.jsonl");

export function append(entries: readonly Entry[], path: string = ledgerPath): void {
  mkdirSync(dirname(path), { recursive: true });
  // A line that a killed run has cut must not take the next one with it.
  appendFileSync(path, `\n${entries.map((entry) => JSON.stringify(entry)).join("\n")}`);
}

export function readLedger(path: string = ledgerPath): Entry[] {
  if (!existsSync(path)) return [];
  return readFileSync(path, "utf8")
    .split("\n")
    .flatMap((line) => {
      try {
        return [JSON.parse(line) as Entry];
      } catch {
        return [];
      }
    });
}

/**
 * @param commits on whose trees a result counts too
 * @returns the names whose newest result that counts is a pass
 */
export function passedNames(
  ledger: readonly Entry[],
  tree: string | undefined,
  commits: ReadonlySet<string> = new Set(),
): Set<string> {
  const passed = new Set<string>();
  for (const entry of ledger) {
    const isOfTree = tree !== undefined && entry.tree === tree;
    const isOfCommit = entry.commit !== undefined && commits.has(entry.commit);
    if (entry.explored !== undefined || !(isOfTree || isOfCommit)) continue;
    if (entry.result === "passed") passed.add(entry.name);
    else passed.delete(entry.name);
  }
  return passed;
}

/** What trials leave behind: the evidence of each look, beside the truth and the grade. */
import { globSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { project } from "../../lab/folders.ts";
import type { Grade } from "./grade.ts";
import type { Truth } from "./trial.ts";

export const outcomesFolder = process.env["QUORATE_DOCTOR_OUTCOMES"] ?? join(project, ".cache", "doctor");

export interface Outcome {
  readonly trial: string;
  readonly version: string;
  readonly truth: Truth;
  /** The first is the one that counts. */
  readonly looks: readonly Look[];
  /** Absent where there was nothing to repair, or the cause was not named. */
  readonly repaired?: boolean | undefined;
  /** Why the trial did not come to its end. */
  readonly error?: string | undefined;
}

export interface Look extends Grade {
  readonly name: string;
}

const baseOf = (trial: string, version: string): string => `${trial.replaceAll(/\W+/g, "-")}-${version}`;

export function bundlePath(trial: string, version: string, look: string): string {
  mkdirSync(outcomesFolder, { recursive: true });
  return join(outcomesFolder, `${baseOf(trial, version)}.${look}.bundle`);
}

export function saveOutcome(outcome: Outcome): void {
  mkdirSync(outcomesFolder, { recursive: true });
  writeFileSync(join(outcomesFolder, `${baseOf(outcome.trial, outcome.version)}.json`), JSON.stringify(outcome));
}

export const savedOutcomes = (): Outcome[] =>
  globSync("*.json", { cwd: outcomesFolder })
    .toSorted()
    .map((name) => JSON.parse(readFileSync(join(outcomesFolder, name), "utf8")) as Outcome);

/** What the processes of a job tell the runner, one line of JSON each, so that a killed job has told all it could. */
import { appendFileSync, existsSync, readFileSync } from "node:fs";

export type Line =
  | { readonly kind: "progress" }
  | {
      readonly kind: "test";
      readonly file: string;
      readonly test: string;
      readonly state: string;
      readonly why: string;
    }
  /** A test of no promise, in a run of the promises' tests. */
  | { readonly kind: "left out"; readonly file: string }
  | { readonly kind: "file ended"; readonly file: string; readonly seconds: number }
  | { readonly kind: "run ended" }
  /** Of processes that no parent waits for. */
  | { readonly kind: "cpu of host"; readonly seconds: number };

/** Does nothing when vitest was started without the runner. */
export function report(line: Line): void {
  const path = process.env["QUORATE_REPORT"];
  if (path !== undefined) appendFileSync(path, `${JSON.stringify(line)}\n`);
}

export function readReport(path: string): Line[] {
  if (!existsSync(path)) return [];
  const wholeLines = readFileSync(path, "utf8").split("\n").slice(0, -1);
  return wholeLines.map((line) => JSON.parse(line) as Line);
}

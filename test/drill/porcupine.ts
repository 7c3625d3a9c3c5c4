/** porcupine, an outside judge of linearizability, with the model in porcupine/main.go. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { History } from "../../src/jobs/drill/history.ts";
import { judge } from "../../src/jobs/drill/oracle/judge.ts";
import { builtFromGo } from "../support/built-from-go.ts";

/** Builds the program once. @returns its path */
export const needPorcupine = (): string => builtFromGo(join(import.meta.dirname, "porcupine"), "check");

export function byPorcupine(histories: readonly History[]): string[] {
  const input = histories.map((history) => JSON.stringify(history)).join("\n");
  return execFileSync(needPorcupine(), { input, encoding: "utf8" }).trim().split("\n");
}

/** porcupine's model has no watches and no leases, and a request may fail in it. */
const otherKinds = /^(watch-|lease-lost|failed-request|little-load)/;

export const byQuorate = (histories: readonly History[]): string[] =>
  histories.map((history) => (judge(history).findings.every(({ kind }) => otherKinds.test(kind)) ? "Ok" : "Illegal"));

/** @param path written by `--history` */
export const historiesIn = (path: string): History[] =>
  readFileSync(path, "utf8")
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line) as History);

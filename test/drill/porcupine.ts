/** porcupine, an outside judge of linearizability, with the model in porcupine/main.go. */
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync } from "node:fs";
import { dirname, join } from "node:path";
import { testCache } from "../../scripts/test-cache.mjs";
import type { History } from "../../src/use-cases/drill/history.js";
import { judge } from "../../src/use-cases/drill/oracle/judge.js";

const source = join(import.meta.dirname, "porcupine");

/** Builds the program once. @returns its path */
export function needPorcupine(): string {
  const texts = readdirSync(source).map((name) => readFileSync(join(source, name), "utf8"));
  const digest = createHash("sha256").update(texts.join()).digest("hex").slice(0, 12);
  const program = join(testCache, `porcupine-${digest}`, "check");
  if (existsSync(program)) return program;
  mkdirSync(dirname(program), { recursive: true });
  const building = `${program}.${process.pid}`;
  execFileSync("go", ["build", "-buildvcs=false", "-o", building], { cwd: source, stdio: "inherit" });
  renameSync(building, program);
  return program;
}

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

/** Saves the results of finished parts, so that an interrupted proof can continue. */
import { createHash } from "node:crypto";
import { appendFileSync, existsSync, globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Goal } from "../../src/engine/plan/plan.ts";
import { project } from "../lab/folders.ts";
import type { Tally } from "./proof.ts";

export interface Part {
  /** "clients" is the goal "running" with listed clients. */
  readonly goal: Goal | "clients";
  readonly change: string;
  readonly size: number;
  readonly every: number;
  readonly seed: number;
  readonly orders: boolean;
}

export interface Record {
  tallyOf(part: Part): Tally | undefined;
  keep(part: Part, tally: Tally): void;
}

/** @param file has one line of JSON for each part; without a file, results are not saved */
export function openRecord(file: string | undefined): Record {
  const program = file === undefined ? "" : programDigest();
  const keyOf = (part: Part): string => JSON.stringify({ program, ...part });
  const kept = new Map<string, Tally>();
  if (file !== undefined && existsSync(file))
    for (const line of readFileSync(file, "utf8").trim().split("\n")) {
      const { key, tally } = JSON.parse(line) as { key: string; tally: Tally };
      kept.set(key, tally);
    }
  return {
    tallyOf: (part) => kept.get(keyOf(part)),
    keep(part, tally) {
      kept.set(keyOf(part), tally);
      if (file !== undefined) appendFileSync(file, `${JSON.stringify({ key: keyOf(part), tally })}\n`);
    },
  };
}

/** The digest of all code of the proof, because results are valid only for the same planner and the same checks. */
function programDigest(): string {
  const hash = createHash("sha256");
  for (const path of globSync(["src/**/*.ts", "test/{proof,fake,host,plan,support}/**/*.ts"], { cwd: project }).sort())
    hash
      .update(`${path}
`)
      .update(readFileSync(join(project, path)));
  return hash.digest("hex").slice(0, 16);
}

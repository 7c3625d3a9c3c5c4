/** The test files, and what each set has of them. Neither the commit nor the clock chooses a file. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { project } from "../lab/folders.ts";
import { promisesIn } from "./promises.ts";
import { hasTag } from "./tags.ts";

export type Tier = "unit" | "slow" | "smoke" | "e2e" | "lab";

/** `quick` is `npm test`. */
export type SetName = "quick" | "gate" | "all" | "explore";

export const smokeFile = "test/cli/smoke.e2e.test.ts";

/** @param file relative to the checkout */
export function tierOf(file: string): Tier {
  if (file === smokeFile) return "smoke";
  if (file.endsWith(".e2e.test.ts")) return "e2e";
  if (file.endsWith(".lab.test.ts")) return "lab";
  return hasTag(file, "slow") ? "slow" : "unit";
}

/** Of such a tier, the gate has only the tests of promises. */
export const isReal = (tier: Tier): boolean => tier === "e2e" || tier === "lab";

const isQuick = (file: string): boolean => ["unit", "smoke"].includes(tierOf(file));

const isInGate = (file: string): boolean => promisesIn(file).length > 0;

export function everyFile(): string[] {
  return readdirSync(join(project, "test"), { recursive: true, encoding: "utf8" })
    .filter((path) => path.endsWith(".test.ts"))
    .map((path) => `test/${path}`)
    .sort();
}

export function filesOf(set: Exclude<SetName, "explore">): string[] {
  switch (set) {
    case "quick":
      return everyFile().filter(isQuick);
    case "gate":
      return everyFile().filter((file) => (isReal(tierOf(file)) ? isInGate(file) : !isQuick(file)));
    case "all":
      return everyFile();
  }
}

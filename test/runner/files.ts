/** The test files, and what each set has of them. Neither the commit nor the clock chooses a file. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { project } from "../lab/folders.js";
import { gateFiles, slowUnitFiles } from "./lists.js";

export type Tier = "unit" | "slow" | "life" | "e2e" | "lab";

/** `quick` is `npm test`. */
export type SetName = "quick" | "gate" | "all" | "explore";

export const lifeFile = "test/cli/life.e2e.test.ts";

/** @param file relative to the checkout */
export function tierOf(file: string): Tier {
  if (file === lifeFile) return "life";
  if (file.endsWith(".e2e.test.ts")) return "e2e";
  if (file.endsWith(".lab.test.ts")) return "lab";
  return slowUnitFiles.includes(file) ? "slow" : "unit";
}

export function everyFile(): string[] {
  return readdirSync(join(project, "test"), { recursive: true, encoding: "utf8" })
    .filter((path) => path.endsWith(".test.ts"))
    .map((path) => `test/${path}`)
    .sort();
}

export function filesOf(set: Exclude<SetName, "explore">): string[] {
  switch (set) {
    case "quick":
      return everyFile().filter((file) => tierOf(file) === "unit" || tierOf(file) === "life");
    case "gate":
      return gateFiles.toSorted();
    case "all":
      return everyFile();
  }
}

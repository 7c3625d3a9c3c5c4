import { readFileSync } from "node:fs";
import { join } from "node:path";
import { project } from "../lab/folders.ts";

/** @returns the line of a page's code that installs the command @throws Error unless there is exactly one */
export function installLineOf(page: string): string {
  const blocks = readFileSync(join(project, page), "utf8").match(/^```.*?^```$/gms) ?? [];
  const lines = blocks.flatMap((block) => block.split("\n")).filter((line) => line.includes("npm install -g"));
  if (lines.length !== 1) throw new Error(`${page} has ${lines.length} lines with \`npm install -g\`, instead of one`);
  return lines[0]!;
}

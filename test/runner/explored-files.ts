/** The files that do something else with another seed, or have more versions or kill points than a fixed set runs. */
import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { project } from "../lab/folders.ts";
import { everyFile } from "./files.ts";

/** The names of packages, and the paths of own modules. The formatter writes all imports alike, so none is parsed. */
function importsOf(file: string): string[] {
  const withoutTypes = readFileSync(join(project, file), "utf8").replaceAll(/^(?:im|ex)port type \{[^;]*;/gm, "");
  const names = [...withoutTypes.matchAll(/(?: from |\bimport\()"([^"]+)"[;)]/g)].map(([, name = ""]) => name);
  return names.map((name) => (name.startsWith(".") ? join(dirname(file), name) : name));
}

function varies(file: string, seen: Set<string> = new Set()): boolean {
  if (seen.has(file) || !file.startsWith("test/") || !existsSync(join(project, file))) return false;
  seen.add(file);
  return importsOf(file).some((name) => name === "fast-check" || name.endsWith("/matrix.ts") || varies(name, seen));
}

export const exploredFiles = (): string[] => everyFile().filter((file) => varies(file));

/** In an order that the seed chooses, so that a short run does not always begin with the same ones. */
export function shuffled<T extends { readonly name: string }>(jobs: readonly T[], seed: number): T[] {
  const keyOf = ({ name }: T): number => createHash("sha256").update(`${seed} ${name}`).digest().readUInt32BE();
  return jobs.toSorted((one, other) => keyOf(one) - keyOf(other));
}

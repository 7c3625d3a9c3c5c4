/** Reads files that are shipped with the package, wherever its code was compiled to. The executable has them as assets. */
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { invariant } from "../errors/errors.ts";

const sea = process.getBuiltinModule("node:sea");

/** Whether this is the single executable that scripts/executable.mjs makes. */
export const isExecutable: boolean = sea.isSea();

let root: string | undefined;

/**
 * Absolute path of a file in the package. Beside the executable, no such file exists.
 * @param path relative to the package's root folder
 */
export function packageFile(...path: readonly string[]): string {
  root ??= isExecutable ? dirname(process.execPath) : rootAbove(dirname(fileURLToPath(import.meta.url)));
  return join(root, ...path);
}

/** A file that is read here must be listed in scripts/executable.mjs. */
export const packageText = (...path: readonly string[]): string =>
  isExecutable ? sea.getAsset(join(...path), "utf8") : readFileSync(packageFile(...path), "utf8");

/** The paths below a folder of the package, relative to that folder. */
export function packagePathsIn(folder: string): string[] {
  if (!isExecutable) return readdirSync(packageFile(folder), { recursive: true, encoding: "utf8" });
  const paths = sea.getAssetKeys();
  return paths.filter((path) => path.startsWith(`${folder}/`)).map((path) => path.slice(folder.length + 1));
}

/** The words that start this installation of quorate. */
export const ownCommand = (): string[] =>
  isExecutable ? [process.execPath] : [process.execPath, packageFile("dist", "cli", "main.js")];

export function versionOfQuorate(): string {
  const { version } = JSON.parse(packageText("package.json")) as { version: string };
  return version;
}

/** The nearest folder whose package.json has the name "quorate". A package.json below it only sets the module type. */
function rootAbove(folder: string): string {
  if (nameIn(join(folder, "package.json")) === "quorate") return folder;
  const above = dirname(folder);
  invariant(above !== folder, "quorate's own package.json is not above its code");
  return rootAbove(above);
}

function nameIn(file: string): string | undefined {
  try {
    return (JSON.parse(readFileSync(file, "utf8")) as { name?: string }).name;
  } catch {
    return undefined;
  }
}

/** Finds files that are shipped with the package, wherever its code was compiled to. */
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { invariant } from "../errors/errors.js";

let root: string | undefined;

/** Absolute path of a file in the package. @param path relative to the package's root folder */
export function packageFile(...path: readonly string[]): string {
  root ??= rootAbove(dirname(fileURLToPath(import.meta.url)));
  return join(root, ...path);
}

export function versionOfQuorate(): string {
  const { version } = JSON.parse(readFileSync(packageFile("package.json"), "utf8")) as { version: string };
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

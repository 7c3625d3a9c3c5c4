/** The one place that reads `.sh` files. The build copies them from src/adapters to dist/shell. */
import { readdirSync, readFileSync } from "node:fs";
import { join, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { packageFile } from "../../base/files/package-file.js";

let files: ReadonlyMap<string, string> | undefined;

/**
 * The text of each script, by its path below src/adapters. All are read at the first call: a process that outlives an
 * upgrade of quorate must not call new scripts with the arguments of old ones.
 */
export function scriptFiles(): ReadonlyMap<string, string> {
  const isBuilt = fileURLToPath(import.meta.url).startsWith(packageFile("dist") + sep);
  files ??= readScripts(isBuilt ? packageFile("dist", "shell") : packageFile("src", "adapters"));
  return files;
}

function readScripts(folder: string): Map<string, string> {
  const paths = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((path) => path.endsWith(".sh"));
  return new Map(paths.map((path) => [path, readFileSync(join(folder, path), "utf8")]));
}

/** The one place that reads `.sh` files. The build copies them from src/adapters to dist/shell. */
import { sep } from "node:path";
import { fileURLToPath } from "node:url";
import { isExecutable, packageFile, packagePathsIn, packageText } from "../../base/files/package-file.ts";

let files: ReadonlyMap<string, string> | undefined;

/**
 * The text of each script, by its path below src/adapters. All are read at the first call: a process that outlives an
 * upgrade of quorate must not call new scripts with the arguments of old ones.
 */
export function scriptFiles(): ReadonlyMap<string, string> {
  const isBuilt = isExecutable || fileURLToPath(import.meta.url).startsWith(packageFile("dist") + sep);
  files ??= readScripts(isBuilt ? "dist/shell" : "src/adapters");
  return files;
}

function readScripts(folder: string): Map<string, string> {
  const paths = packagePathsIn(folder).filter((path) => path.endsWith(".sh"));
  return new Map(paths.map((path) => [path, packageText(folder, path)]));
}

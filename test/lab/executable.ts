/** The executable of a release, made once for each build. */
import { statSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { must } from "./execute.ts";
import { project } from "./folders.ts";

const timeOf = (path: string): number => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;

/** @returns its path. Its libatomic and its licenses are beside it. */
export async function builtExecutable(): Promise<string> {
  const { version } = JSON.parse(await readFile(join(project, "package.json"), "utf8")) as { version: string };
  const folder = join(project, ".cache", "executable");
  const executable = join(folder, `quorate-${version}-linux-${process.arch}`);
  const inputs = [
    "dist/cli/main.js",
    ...["executable", "bundle", "libatomic", "release-node"].map((name) => `scripts/${name}.mjs`),
  ];
  if (inputs.some((path) => timeOf(join(project, path)) > timeOf(executable)))
    await must([process.execPath, join(project, "scripts", "executable.mjs"), folder], { timeout: 600_000 });
  return executable;
}

/** Installs the programs that single test files ask for (test/support/programs.ts), or names the files without them. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fetchLists, install, isDebian, isHere, missingPackages } from "./apt.mjs";
import { project } from "./ready.mjs";

const programs = JSON.parse(readFileSync(join(project, "test", "support", "programs.json"), "utf8"));

/** Installs the missing programs, as root on Debian. */
export function installPrograms() {
  const packages = missingPackages(programs);
  if (packages.length > 0 && isDebian() && process.getuid() === 0 && fetchLists()) install(packages);
}

/**
 * @param has whether this machine has a program
 * @returns {{ file: string, packages: string[] }[]} the test files of a tier that ask for a program which is missing
 */
export function filesLacking(tier, has = isHere) {
  return readdirSync(join(project, "test"), { recursive: true })
    .filter((path) => path.endsWith(".test.ts") && (/\.(e2e|lab)\.test\.ts$/.exec(path)?.[1] ?? "unit") === tier)
    .sort()
    .flatMap((path) => {
      const asked = readFileSync(join(project, "test", path), "utf8").matchAll(/\bneedProgram\("([\w-]+)"\)/g);
      const packages = [...new Set([...asked].flatMap(([, name]) => (has(name) ? [] : [programs[name]])))];
      return packages.length === 0 ? [] : [{ file: `test/${path}`, packages }];
    });
}

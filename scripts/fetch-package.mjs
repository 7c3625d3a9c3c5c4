/** Fetches programs from the npm registry that are not dependencies of the project. */
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";

/**
 * Unpacks a package as this folder, unless the folder exists.
 * @param spec such as "npm@12.2.3"
 * @throws Error when it cannot be fetched
 */
export function fetchPackage(spec, folder) {
  if (existsSync(folder)) return;
  mkdirSync(dirname(folder), { recursive: true });
  const work = mkdtempSync(`${folder}.`);
  const options = { cwd: work, stdio: "pipe", timeout: 900_000 };
  try {
    // `npm install` would refuse a binary for another architecture.
    execFileSync("npm", ["pack", spec, "--loglevel=error"], options);
    const [tarball] = readdirSync(work);
    execFileSync("tar", ["-xzf", tarball], options);
    if (!existsSync(folder)) renameSync(join(work, "package"), folder);
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

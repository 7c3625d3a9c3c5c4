/** The two ways to install the package. The tests have no network, so npm's cache is filled by the same commands. */
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { testCache } from "../../scripts/test-cache.mjs";
import { project } from "../lab/folders.js";

/** Without the variables by which `npm test` would point npm at the checkout. */
const ownEnv = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^npm_(config_(local_)?prefix|package_|lifecycle_)/.test(name)),
);

/** Runs npm. @returns its output */
export type Npm = (cwd: string, ...args: string[]) => Promise<string>;

function npmWith(settings: NodeJS.ProcessEnv): Npm {
  const env = { ...ownEnv, npm_config_audit: "false", npm_config_update_notifier: "false", ...settings };
  return async (cwd, ...args) => {
    mkdirSync(cwd, { recursive: true });
    return (await promisify(execFile)("npm", args, { cwd, env, maxBuffer: 64 << 20 })).stdout;
  };
}

/** The git URL gives what is committed, not the working tree. @returns the command */
export async function installFromGit(npm: Npm, folder: string): Promise<string> {
  await npm(folder, "install", "--prefix", folder, `git+file://${project}`);
  return join(folder, "node_modules", ".bin", "quorate");
}

/** @returns the command */
export async function installPacked(npm: Npm, folder: string): Promise<string> {
  mkdirSync(folder, { recursive: true });
  const packed = await npm(project, "pack", "--json", "--ignore-scripts", "--pack-destination", folder);
  const [{ filename }] = JSON.parse(packed) as [{ filename: string }];
  await npm(folder, "install", "-g", "--prefix", join(folder, "global"), join(folder, filename));
  return join(folder, "global", "bin", "quorate");
}

/** Call this in the test file itself, so that the runner fills the cache first. @returns npm without a network */
export async function needNpmCache(): Promise<Npm> {
  const locked = readFileSync(join(project, "package-lock.json"));
  const cache = join(testCache, `npm-${createHash("sha256").update(locked).digest("hex").slice(0, 12)}`);
  if (!existsSync(cache)) await fill(cache);
  return npmWith({ npm_config_cache: cache, npm_config_offline: "true" });
}

async function fill(cache: string): Promise<void> {
  mkdirSync(testCache, { recursive: true });
  const draft = mkdtempSync(`${cache}-`);
  const work = mkdtempSync(join(tmpdir(), "quorate-install-"));
  try {
    const npm = npmWith({ npm_config_cache: draft });
    await installFromGit(npm, join(work, "from-git"));
    await installPacked(npm, join(work, "packed"));
    if (!existsSync(cache)) renameSync(draft, cache);
  } finally {
    for (const folder of [draft, work]) rmSync(folder, { recursive: true, force: true });
  }
}

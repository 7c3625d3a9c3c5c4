/** Real versions of npm. The tests have no network, so each gets a cache with the project's dependencies. */
import { execFile } from "node:child_process";
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { promisify } from "node:util";
import { fetchPackage } from "../../scripts/fetch-package.mjs";
import { pack } from "../../scripts/packed.mjs";
import { sha256Of } from "../../scripts/sha256.mjs";
import { testCache } from "../../scripts/test-cache.mjs";
import { project } from "../lab/folders.ts";

export interface Npm {
  readonly version: string;
  /** Has this npm and its Node first on `PATH`. */
  readonly env: NodeJS.ProcessEnv;
}

/** Call these in the test file itself, so that the runner fetches them first. */
export const needNewestNpm = (): Promise<Npm> => offlineNpm("12.2.3");
export const needOlderNpm = (): Promise<Npm> => offlineNpm("11.21.3");

/** Runs a line of sh. @returns its output @throws Error when it fails */
export async function shell(line: string, cwd: string, env: NodeJS.ProcessEnv): Promise<string> {
  const { stdout } = await promisify(execFile)("sh", ["-c", line], { cwd, env, maxBuffer: 64 << 20, timeout: 900_000 });
  return stdout;
}

/** The variables by which `npm test` would point npm at the checkout, or at itself. */
const ofOuterNpm = /^npm_(config_(local_|global_)?prefix|package_|lifecycle_|(node_)?execpath)/;

async function offlineNpm(version: string): Promise<Npm> {
  const env = {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !ofOuterNpm.test(name))),
    PATH: [commandsOf(version), dirname(process.execPath), process.env["PATH"]].join(delimiter),
    npm_config_audit: "false",
    npm_config_update_notifier: "false",
  };
  const locked = sha256Of(join(project, "package-lock.json")).slice(0, 12);
  const cache = join(testCache, "npms", `${version}-cache-${locked}`);
  if (!existsSync(cache)) await fill(cache, env);
  return { version, env: { ...env, npm_config_cache: cache, npm_config_offline: "true" } };
}

/** @returns a directory with `npm` and `npx` */
function commandsOf(version: string): string {
  const folder = join(testCache, "npms", version);
  fetchPackage(`npm@${version}`, folder);
  const commands = join(folder, "commands");
  mkdirSync(commands, { recursive: true });
  for (const name of ["npm", "npx"]) {
    if (!existsSync(join(commands, name))) symlinkSync(`../bin/${name}-cli.js`, join(commands, name));
  }
  return commands;
}

/** A clone gets the locked versions, and an installed package the newest that fit. */
async function fill(cache: string, env: NodeJS.ProcessEnv): Promise<void> {
  const draft = mkdtempSync(`${cache}-`);
  const work = mkdtempSync(join(tmpdir(), "quorate-install-"));
  try {
    for (const name of ["package.json", "package-lock.json"]) copyFileSync(join(project, name), join(work, name));
    pack(work);
    const filling = { ...env, npm_config_cache: draft, npm_config_ignore_scripts: "true" };
    await shell("npm ci && npm install -g --prefix ./global ./*.tgz", work, filling);
    if (!existsSync(cache)) renameSync(draft, cache);
  } finally {
    for (const folder of [draft, work]) rmSync(folder, { recursive: true, force: true });
  }
}

/** The released commits. Each is built once from the history of this checkout, into `.cache/releases`. */
import { execFile } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { cp, mkdir, mkdtemp, readdir, rename, rm } from "node:fs/promises";
import { createRequire } from "node:module";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

const run = promisify(execFile);

/** Oldest first. Every release adds a line. */
export const releasedCommits = [
  "b5d89d3fe1db37295f927ca2fc5f2d27c7ec7dce",
  "dc419e5c415fcfbe74c084406d521b30e286bf35",
  "3ee41af68de7040e93038bf7baae7cf503a1354e",
] as const;

export const checkout = fileURLToPath(new URL("../../", import.meta.url));

export interface Release {
  readonly name: string;
  /** Its files, with `dist`. */
  readonly folder: string;
}

export const releases: readonly Release[] = releasedCommits.map((commit) => ({
  name: commit.slice(0, 7),
  folder: join(checkout, ".cache", "releases", commit),
}));

/** Builds the releases that are not in the cache. @throws Error when the history lacks one */
export async function buildReleases(): Promise<void> {
  for (const commit of releasedCommits) {
    const folder = join(checkout, ".cache", "releases", commit);
    if (!existsSync(folder)) await build(commit, folder);
  }
}

async function build(commit: string, folder: string): Promise<void> {
  await requireCommit(commit);
  await mkdir(join(folder, ".."), { recursive: true });
  const draft = await mkdtemp(`${folder}-`);
  try {
    const archive = join(draft, "files.tar");
    await run("git", ["archive", "--output", archive, commit, ":!test", ":!bench"], { cwd: checkout });
    await run("tar", ["-xf", archive], { cwd: draft });
    await rm(archive);
    // Otherwise Node finds today's packages, since the folder is inside the checkout.
    if (!hasTodaysDependencies(draft))
      await run("npm", ["ci", "--omit=dev", "--ignore-scripts", "--no-audit", "--no-fund"], { cwd: draft });
    await compile(draft);
    await rename(draft, folder).catch((error: unknown) => {
      // Another test file may have built it meanwhile.
      if (!existsSync(folder)) throw error;
    });
  } finally {
    await rm(draft, { recursive: true, force: true });
  }
}

async function requireCommit(commit: string): Promise<void> {
  await run("git", ["cat-file", "-e", `${commit}^{commit}`], { cwd: checkout }).catch((cause: unknown) => {
    const message = `this test builds the release ${commit}, which is not in the history of this checkout`;
    throw new Error(`${message}: run \`git fetch --unshallow\`, or use a full clone`, { cause });
  });
}

/** The compiler's output runs as it is. Bundling would only make it start faster. */
async function compile(folder: string): Promise<void> {
  const compiler = join(checkout, "node_modules", "typescript-7", "bin", "tsc");
  await run(process.execPath, [compiler, "-p", "tsconfig.build.json", "--noCheck"], { cwd: folder });
  await copyShellScripts(folder);
  await bundlePage(folder);
}

async function copyShellScripts(folder: string): Promise<void> {
  const adapters = join(folder, "src", "adapters");
  if (!existsSync(adapters)) return;
  const paths = await readdir(adapters, { recursive: true });
  for (const path of paths.filter((one) => one.endsWith(".sh")))
    await cp(join(adapters, path), join(folder, "dist", "shell", path));
}

async function bundlePage(folder: string): Promise<void> {
  const source = ["src/page", "src/serve/page"].map((path) => join(folder, path)).find((path) => existsSync(path));
  if (source === undefined) return;
  const bundler = join(checkout, "node_modules", "rolldown", "bin", "cli.mjs");
  for (const [input, output] of Object.entries({ "main.tsx": "page.js", "report.ts": "report.js" })) {
    const files = ["--input", join(source, input), "--file", `dist/page/${output}`];
    if (existsSync(join(source, input))) await run(process.execPath, [bundler, ...files], { cwd: folder });
  }
  await cp(join(source, "static"), join(folder, "dist", "page"), { recursive: true });
}

function hasTodaysDependencies(folder: string): boolean {
  const today = lockedIn(checkout);
  return Object.entries(lockedIn(folder)).every(
    ([path, { version, dev }]) => path === "" || dev === true || today[path]?.version === version,
  );
}

function lockedIn(folder: string) {
  const lock = JSON.parse(readFileSync(join(folder, "package-lock.json"), "utf8")) as {
    packages: Record<string, { version: string; dev?: boolean }>;
  };
  return lock.packages;
}

/** A module of a build. @param paths below `dist`: each place that the module has had in a release */
export function importBuilt<T>(folder: string, ...paths: readonly string[]): Promise<T> {
  const found = paths.map((path) => join(folder, "dist", path)).find((path) => existsSync(path));
  if (found === undefined) throw new Error(`the build in ${folder} has no ${paths.join(" or ")}`);
  const nodeImport = createRequire(import.meta.url)("./node-import.cjs") as (path: string) => Promise<T>;
  return nodeImport(found);
}

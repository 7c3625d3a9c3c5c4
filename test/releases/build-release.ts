/** Builds a released commit from the history of this checkout. */
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { cp, mkdir, mkdtemp, readdir, rename, rm, symlink } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { testCache } from "../../scripts/test-cache.mjs";
import { project as checkout } from "../lab/folders.ts";

const run = promisify(execFile);

const recipe = readFileSync(join(checkout, "test", "releases", "build-release.ts"));
const recipeDigest = createHash("sha256").update(recipe).digest("hex").slice(0, 12);

/** A change of this file builds every release anew. */
export const releaseFolder = (commit: string): string => join(testCache, "releases", `${commit}-${recipeDigest}`);

/** @throws Error when the history lacks the commit */
export async function buildRelease(commit: string, folder: string): Promise<void> {
  await requireCommit(commit);
  await mkdir(join(folder, ".."), { recursive: true });
  const draft = await mkdtemp(`${folder}-`);
  try {
    const archive = join(draft, "files.tar");
    await run("git", ["archive", "--output", archive, commit, ":!test", ":!bench"], { cwd: checkout });
    await run("tar", ["-xf", archive], { cwd: draft });
    await rm(archive);
    // Today's tools compile it, and it runs with its own dependencies.
    await symlink(join(checkout, "node_modules"), join(draft, "node_modules"));
    await compile(draft);
    await rm(join(draft, "node_modules"));
    await run("npm", ["ci", "--omit=dev", "--ignore-scripts", "--no-audit", "--no-fund"], { cwd: draft });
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

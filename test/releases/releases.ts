/** The released commits. One is built from the history of this checkout when it is needed; tests need only the last. */
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { buildRelease, releaseFolder } from "./build-release.ts";
import { bundleRelease } from "./bundle-release.ts";

/** Oldest first. Every release adds a line. */
export const releasedCommits = [
  "b5d89d3fe1db37295f927ca2fc5f2d27c7ec7dce",
  "dc419e5c415fcfbe74c084406d521b30e286bf35",
  "3ee41af68de7040e93038bf7baae7cf503a1354e",
  "1b0bec2e1c851b00b7f25e9f42e4968373b29a79",
  "5bd26f2a776583c486beef5c18951787c4e4d743",
  "dccb3b4527232956e0a3a360bf712205e6f283c9",
  "f9c5b4565295557a3c6f945da678ac7d088faba4",
  "f310340c05031a8658ee6dbb380b9cc51fd2da1c",
  "3c503d95fb83776b11c786805a030eeb1163f729",
] as const;

export const checkout = fileURLToPath(new URL("../../", import.meta.url));

export interface Release {
  readonly name: string;
  /** Its files, with `dist`. */
  readonly folder: string;
}

export const releases: readonly Release[] = releasedCommits.map((commit) => ({
  name: commit.slice(0, 7),
  folder: releaseFolder(commit),
}));

/** Whether `release` is the one with this name, or a later one. */
export const isFrom = (name: string, release: Release): boolean =>
  releases.findIndex((one) => one.name === release.name) >= releases.findIndex((one) => one.name === name);

/** Builds the releases that are not in the cache. @throws Error when the history lacks one */
export async function buildReleases(commits: readonly string[]): Promise<void> {
  for (const commit of commits) {
    const folder = releaseFolder(commit);
    if (!existsSync(folder)) await buildRelease(commit, folder);
  }
}

/** Its tests are in CI, so its command line is bundled too. */
export async function buildLastRelease(): Promise<void> {
  await buildReleases(releasedCommits.slice(-1));
  await bundleRelease(releases.at(-1)!.folder);
}

/** A module of a build. @param paths below `dist`: each place that the module has had in a release */
export function importBuilt<T>(folder: string, ...paths: readonly string[]): Promise<T> {
  const found = paths.map((path) => join(folder, "dist", path)).find((path) => existsSync(path));
  if (found === undefined) throw new Error(`the build in ${folder} has no ${paths.join(" or ")}`);
  const nodeImport = createRequire(import.meta.url)("./node-import.cjs") as (path: string) => Promise<T>;
  return nodeImport(found);
}

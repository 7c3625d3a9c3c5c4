/** A run has its own copy of quorate, so that the checkout can be built again meanwhile. */
import { mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { buildIfStale } from "../../scripts/ready.mjs";
import { must } from "../lab/execute.ts";
import { labFolder, project } from "../lab/folders.ts";
import { releaseFolder } from "../releases/build-release.ts";
import { bundleRelease, quickMain } from "../releases/bundle-release.ts";
import { buildReleases, releasedCommits } from "../releases/releases.ts";

export const packageParts: readonly string[] = ["dist", "schema", "package.json"];

export const mainOf = (build: string): string => join(build, "dist", "cli", "main.js");

/** @throws Error when no released commit begins like this */
export function releaseNamed(commit: string): string {
  const found = releasedCommits.find((known) => commit !== "" && known.startsWith(commit));
  if (found !== undefined) return found;
  throw new Error(`--release takes one of ${releasedCommits.map((known) => known.slice(0, 8)).join(", ")}`);
}

/** @returns the directory of the quorate that is judged */
export async function buildSubject(release: string | undefined): Promise<string> {
  if (release === undefined) {
    buildIfStale();
    return project;
  }
  await buildReleases([release]);
  await bundleRelease(releaseFolder(release));
  return releaseFolder(release);
}

/** @param source a checkout or a release that is built @returns a directory that the caller removes */
export async function copyBuild(source: string): Promise<string> {
  mkdirSync(labFolder, { recursive: true });
  const build = mkdtempSync(join(labFolder, "build-"));
  await must(["cp", "-r", ...packageParts.map((name) => join(source, name)), build]);
  symlinkSync(join(source, "node_modules"), join(build, "node_modules"));
  const [bundled, usual] = [dirname(quickMain(build)), join(build, "dist", "cli")];
  if (bundled !== usual) {
    rmSync(usual, { recursive: true });
    renameSync(bundled, usual);
  }
  return build;
}

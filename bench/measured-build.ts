/** The build of quorate that the bench measures: this checkout's, or that of `--release`. */
import { join } from "node:path";
import { project } from "../test/lab/folders.ts";
import { releaseFolder } from "../test/releases/build-release.ts";
import { bundleRelease, quickMain } from "../test/releases/bundle-release.ts";
import { buildReleases, releasedCommits } from "../test/releases/releases.ts";
import { exitWithUsage, options } from "./options.ts";

/** Builds a release, unless the tests' cache has it. @param commit its first digits @returns its command line's script */
export async function mainOfRelease(commit: string): Promise<string> {
  const released = releasedCommits.find((one) => commit !== "" && one.startsWith(commit));
  if (released === undefined)
    exitWithUsage(
      `there is no release ${commit}; available: ${releasedCommits.map((one) => one.slice(0, 8)).join(", ")}`,
    );
  await buildReleases([released]);
  await bundleRelease(releaseFolder(released));
  return quickMain(releaseFolder(released));
}

/** The script of the measured command line. */
export const main =
  options.release === undefined ? join(project, "dist", "cli", "main.js") : await mainOfRelease(options.release);

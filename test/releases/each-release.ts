/** Runs the lab's tests in `suites` for the last release, or for each one before it. */
import { describe } from "vitest";
import { releases, type Release } from "./releases.ts";

/** Declares the tests of one release. */
export type Suite = (release: Release) => void;

export function ofLastRelease(...suites: readonly Suite[]): void {
  for (const suite of suites) declare(suite, releases.slice(-1));
}

/** @param first the name of the first release that has what the suite tests */
export function ofEarlierReleases(suite: Suite, first: string = releases[0]!.name): void {
  const from = releases.findIndex(({ name }) => name === first);
  if (from < 0) throw new Error(`there is no release ${first}`);
  declare(suite, releases.slice(from, -1));
}

function declare(suite: Suite, chosen: readonly Release[]): void {
  describe.each(chosen)("of $name", (release) => {
    suite(release);
  });
}

/** Declares a test for each release that has stored a stage, and chooses those that the gate runs. */
import { expect, it, type TestOptions } from "vitest";
import { releasesWith, stagesOf, type Part } from "./archive.ts";
import { open, type Opened, type Opening } from "./opened.ts";
import { isFrom } from "./releases.ts";

interface Choice extends Opening {
  /** The first release for which the claim holds; by default the first that has the stage. */
  readonly from?: string;
  /** For a test that costs seconds: the releases that first wrote each shape of its records. By default all. */
  readonly only?: readonly string[];
  /** Those of them for which the gate runs it. By default all. */
  readonly gate?: readonly string[];
}

/** @param options of the tests in the gate */
export function testsOf(part: Part, options: TestOptions) {
  return <Facts = object>(
    stage: string,
    claim: string,
    choice: Choice,
    check: (opened: Opened<Facts>) => Promise<void> | void,
  ): void => {
    const { from, only, gate } = choice;
    const writers = releasesWith(part)
      .filter((release) => stage in stagesOf(release, part) && isFrom(from ?? release.name, release))
      .filter(({ name }) => only?.includes(name) ?? true);
    const absent = [...(only ?? []), ...(gate ?? [])].filter((name) => !writers.some((one) => one.name === name));
    if (writers.length === 0 || absent.length > 0)
      throw new Error(`${stage} is not stored by ${absent.join() || "any"}`);
    for (const release of writers) {
      const isInGate = gate?.includes(release.name) ?? true;
      it(`${release.name}: ${claim}`, isInGate ? options : {}, async () => {
        expect.hasAssertions();
        await check(await open<Facts>(release, part, stage, choice));
      });
    }
  };
}

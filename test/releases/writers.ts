/** Declares a test for each release that has stored a stage, and chooses those that the gate runs. */
import { expect, it, type TestOptions } from "vitest";
import { releasesWith, stagesOf, type Part } from "./archive.ts";
import { open, type Opened, type Opening } from "./opened.ts";
import { isFrom } from "./releases.ts";

interface Choice extends Opening {
  /** The first release for which the claim holds; by default the first that has the stage. */
  readonly from?: string;
  /**
   * For a test that costs seconds: the gate runs it only for these releases. They are the first ones that wrote each
   * shape of the records that it needs. By default it runs for all.
   */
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
    const writers = releasesWith(part).filter(
      (release) => stage in stagesOf(release, part) && isFrom(choice.from ?? release.name, release),
    );
    const absent = (choice.gate ?? []).filter((name) => !writers.some((release) => release.name === name));
    if (writers.length === 0 || absent.length > 0)
      throw new Error(`${stage} is not stored by ${absent.join() || "any"}`);
    for (const release of writers) {
      const isInGate = choice.gate?.includes(release.name) ?? true;
      it(`${release.name}: ${claim}`, isInGate ? options : {}, async () => {
        expect.hasAssertions();
        await check(await open<Facts>(release, part, stage, choice));
      });
    }
  };
}

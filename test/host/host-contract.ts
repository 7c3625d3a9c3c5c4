/**
 * What every Host must do: the fake one, this machine, and a machine behind ssh. Uses only the interface, so that the
 * same tests run on all of them.
 */
import { afterEach, beforeEach, describe } from "vitest";
import { fileContract } from "./contract-files.ts";
import { linkContract } from "./contract-links.ts";
import { workContract } from "./contract-work.ts";
import type { Trial } from "./trial.ts";

export { holder, type Trial } from "./trial.ts";

export function hostContract(name: string, makeTrial: () => Promise<Trial>): void {
  describe(`host contract: ${name}`, () => {
    let trial: Trial | undefined;
    beforeEach(async () => {
      trial = await makeTrial();
    });
    afterEach(async () => {
      await trial?.cleanUp();
      trial = undefined;
    });
    const current = (): Trial => {
      if (trial === undefined) throw new Error("no trial was created for this test");
      return trial;
    };
    fileContract(current);
    linkContract(current);
    workContract(current);
  });
}

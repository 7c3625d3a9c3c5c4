/** A few cases of `npm run test:rescue`; each sample takes the next ones. */
import { expect, test } from "vitest";
import { sampleOffset } from "../support/sample.js";
import { caseOf, describeCase } from "./cases.js";
import { runCase, versions } from "./trial.js";

/** The cases of `npm run test:rescue -- --cases 200`. */
const known = 200;
const perRun = 3;
const first = sampleOffset("rescue", known, undefined, perRun);
const cases = Array.from({ length: perRun }, (_, index) => caseOf(1 + ((first + index) % known), versions));

test.each(cases.map((one) => [describeCase(one), one] as const))(
  "quorate gets back what etcd's own tools get, and goes on: %s",
  async (_, one) => {
    const { outcome, summary, transcript } = await runCase(one);
    expect(["rescued", "nothing to save"], `${summary}\n${transcript}`).toContain(outcome);
  },
);

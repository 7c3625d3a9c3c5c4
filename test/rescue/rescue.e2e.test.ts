/** A few cases of `npm run test:rescue`; an exploration takes others. */
import { expect, test } from "vitest";
import { everyPoint, seed } from "../support/matrix.ts";
import { caseOf, describeCase } from "./cases.ts";
import { runCase, versions } from "./trial.ts";

const perRun = 3;
const cases = everyPoint(perRun).map((number) => caseOf(perRun * (seed - 1) + number, versions));

test.each(cases.map((one) => [describeCase(one), one] as const))(
  "quorate gets back what etcd's own tools get, and goes on: %s",
  async (_, one) => {
    const { outcome, summary, transcript } = await runCase(one);
    expect(["rescued", "nothing to save"], `${summary}\n${transcript}`).toContain(outcome);
  },
);

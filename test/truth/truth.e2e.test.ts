/** Every case of the kind `verdicts` that has ever failed, and a few others; an exploration takes new ones. */
import { test } from "vitest";
import { passing } from "../cases/fixed-cases.ts";
import { fixedVerdicts, verdicts } from "../cases/kinds/truth.ts";
import { everyPoint, seed } from "../support/matrix.ts";
import { needProgram } from "../support/programs.ts";

needProgram("curl");

const perRun = 2;
const sample = everyPoint(perRun).map((number) => verdicts.named(String(perRun * (seed - 1) + number), {}));
const cases = [...fixedVerdicts, ...sample].map((one) => [one.id, verdicts.describe(one), one] as const);
const pass = passing(verdicts);

test.concurrent.for(cases)("no rule is broken in %s: %s", { timeout: 900_000 }, async ([, , one], { expect }) => {
  expect(await pass(one)).toMatchObject({ outcome: "passed" });
});

/** Every case of `npm run test:truth` that has ever failed, and a few others; an exploration takes new ones. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, test } from "vitest";
import { checkout } from "../releases/releases.ts";
import { everyPoint, seed } from "../support/matrix.ts";
import { needProgram } from "../support/programs.ts";
import { describeCase, type TruthCase } from "./case.ts";
import { caseOf } from "./generate.ts";
import { Runner } from "./runner.ts";

needProgram("curl");

const perRun = 2;
const sample = everyPoint(perRun).map((number) => caseOf(perRun * (seed - 1) + number));

/** Whole cases, since another generator makes other cases of their seeds. */
const failed = JSON.parse(readFileSync(join(import.meta.dirname, "failed.json"), "utf8")) as TruthCase[];

const runner = new Runner(join(checkout, "dist", "cli", "main.js"));
afterAll(() => runner.close());

const cases = new Map([...failed, ...sample].map((one) => [describeCase(one), one]));

test.concurrent.for([...cases])("no rule is broken: %s", { timeout: 900_000 }, async ([, one], { expect }) => {
  const { outcome, summary, breaches, folder } = await runner.run(one);
  expect({ outcome, breaches }, `${summary}\nkept: ${folder}`).toEqual({ outcome: "passed", breaches: [] });
});

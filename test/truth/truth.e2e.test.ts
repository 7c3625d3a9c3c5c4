/** Every case of `npm run test:truth` that has ever failed, and a few others; each sample takes the next ones. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, test } from "vitest";
import { checkout } from "../releases/releases.js";
import { sampleOffset } from "../support/sample.js";
import { describeCase, type TruthCase } from "./case.js";
import { caseOf } from "./generate.js";
import { Runner } from "./runner.js";

/** The cases of `npm run test:truth -- --cases 300`. */
const known = 300;
const perRun = 2;
const first = sampleOffset("truth", known, undefined, perRun);
const sample = Array.from({ length: perRun }, (_, index) => caseOf(1 + ((first + index) % known)));

/** Whole cases, since another generator makes other cases of their seeds. */
const failed = JSON.parse(readFileSync(join(import.meta.dirname, "failed.json"), "utf8")) as TruthCase[];

const runner = new Runner(join(checkout, "dist", "cli", "main.js"));
afterAll(() => runner.close());

const cases = new Map([...failed, ...sample].map((one) => [describeCase(one), one]));

test.concurrent.for([...cases])("no rule is broken: %s", { timeout: 900_000 }, async ([, one], { expect, skip }) => {
  const { outcome, summary, breaches, folder } = await runner.run(one);
  if (outcome === "left out" || outcome === "unstable") skip(`${outcome}: ${summary}`);
  expect({ outcome, breaches }, `${summary}\nkept: ${folder}`).toEqual({ outcome: "passed", breaches: [] });
});

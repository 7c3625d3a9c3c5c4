/** The fixed cases about losses, with each that has ever failed, as tests. An exploration takes new ones too. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, test } from "vitest";
import { checkout } from "../releases/releases.ts";
import { everyPoint, explores, seed } from "../support/matrix.ts";
import { describeCase, type TruthCase } from "./case.ts";
import { lossCaseOf } from "./generate-losses.ts";
import { Runner } from "./runner.ts";

/** They have every combination of version, security and healing. */
const perExploration = 18;

export function testLosses({ heals }: { readonly heals: boolean }): void {
  const fixed = JSON.parse(readFileSync(join(import.meta.dirname, "fixed-losses.json"), "utf8")) as TruthCase[];
  const seeds = explores ? everyPoint(perExploration).map((number) => perExploration * (seed - 1) + number) : [];
  const cases = [...fixed, ...seeds.map(lossCaseOf)]
    .filter((one) => (one.heals ?? false) === heals)
    .map((one) => [describeCase(one), one] as const);

  const runner = new Runner(join(checkout, "dist", "cli", "main.js"));
  afterAll(() => runner.close());

  // Several labs at once would keep healing from seeing a stable cluster.
  const options = { timeout: 900_000, concurrent: !heals };
  test.for(cases)("no rule is broken: %s", options, async ([, one], { expect }) => {
    const { outcome, summary, breaches, folder } = await runner.run(one);
    expect({ outcome, breaches }, `${summary}\nkept: ${folder}`).toEqual({ outcome: "passed", breaches: [] });
  });
}

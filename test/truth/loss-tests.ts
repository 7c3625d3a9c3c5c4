/** The fixed cases about losses, with each that has ever failed, as tests. An exploration takes new ones too. */
import { test } from "vitest";
import { passing } from "../cases/fixed-cases.ts";
import { fixedLosses, losses } from "../cases/kinds/truth.ts";
import { everyPoint, explores, seed } from "../support/matrix.ts";

/** They have every combination of version, security and healing. */
const perExploration = 18;

export function testLosses({ heals }: { readonly heals: boolean }): void {
  const seeds = explores ? everyPoint(perExploration).map((number) => perExploration * (seed - 1) + number) : [];
  const cases = [...fixedLosses, ...seeds.map((one) => losses.named(String(one), {}))]
    .filter((one) => (one.heals ?? false) === heals)
    .map((one) => [one.id, losses.describe(one), one] as const);
  const pass = passing(losses);

  // Several labs at once would keep healing from seeing a stable cluster.
  const options = { timeout: 900_000, concurrent: !heals };
  test.for(cases)("no rule is broken in %s: %s", options, async ([, , one], { expect }) => {
    expect(await pass(one)).toMatchObject({ outcome: "passed" });
  });
}

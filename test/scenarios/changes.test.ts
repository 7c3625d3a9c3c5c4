/**
 * Each change on one page: the steps, the quorum after each stage, and the state of the members.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import { changes } from "./changes.ts";
import { Scenario } from "./scenario.ts";

describe("a change to a running cluster", () => {
  it.each(changes)("is applied completely by one run: $label", { timeout: 120_000 }, async (change) => {
    const scenario = new Scenario(change.from);
    await scenario.formed();
    scenario.world.add(change.to);
    if (change.prepare !== undefined)
      scenario.event(`before the change: ${change.label}`, () => change.prepare?.(scenario.world));
    const done = await scenario.up({ spec: change.to, ...change.options });
    expect([done.report?.outcome, done.report?.failure]).toEqual(["done", undefined]);
    const again = await scenario.up({ spec: change.to, ...change.options });
    expect([again.plan?.stages, again.report]).toEqual([[], undefined]);
    await scenario.expectGolden(`change-${change.label}`);
  });
});

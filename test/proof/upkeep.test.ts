/**
 * A sample of the proof for maintenance plans.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import { converge } from "../../src/engine/plan/converge.ts";
import { goals } from "../../src/engine/plan/goals/goals.ts";
import type { Rule } from "../../src/engine/plan/request.ts";
import { explores, seed, spread } from "../support/matrix.ts";
import { upkeepGoals, type UpkeepGoal } from "./promises.ts";
import { newTally, prove, proveAgain, type Planner } from "./proof.ts";
import { all } from "./sample.ts";
import { formatTally } from "./say.ts";
import { carefulPlanner, nearlyWell, casesOf } from "./upkeep.ts";
import type { World } from "./worlds.ts";

const every = explores ? 37 : 6 * 97;
const timeout = 600_000;

/** @param most how many a sample has */
const some = (worlds: readonly World[], most: number): readonly World[] => spread("upkeep", worlds, most);

const worlds = [...some([...nearlyWell([1, 2, 3, 4, 5])], 50), ...all([1, 2, 3], every, seed)];

describe("maintenance plans", () => {
  it.each(upkeepGoals)("keep quorum and data, and reach their goal or give a reason: %s", { timeout }, (goal) => {
    const tally = newTally();
    const planner = carefulPlanner();
    for (const world of worlds) for (const one of casesOf(world, goal)) prove(one, tally, planner);
    for (const world of some([...nearlyWell([1, 2, 3])], 10))
      for (const one of casesOf(world, goal)) proveAgain(one, tally, planner);
    console.log(formatTally(goal, tally));
    expect(tally.complete).toBeGreaterThan(20);
    expect(tally.violations).toEqual({});
  });
});

/** Defragments all members in one stage, instead of one at a time. */
const atOnce: Rule = ({ spec }, now) => ({
  title: "defragment all",
  steps: spec.members
    .filter(({ name }) => now.members[name]?.fragmented === "yes")
    .map(({ name }) => ({ kind: "defragment-member", member: name, downtime: false, force: false })),
});

const wrong: readonly (readonly [string, UpkeepGoal, Planner, found: string])[] = [
  ["renews nothing", "renewed", carefulPlanner([]), "gives no reason"],
  ["compacts although data differs", "compacted", converge, "history is discarded while data differs"],
  ["defragments all members at once", "defragmented", carefulPlanner([atOnce]), "several members at once"],
  [
    "disarms the alarm first",
    "writable",
    carefulPlanner(goals.writable.rules.toReversed()),
    "an alarm is disarmed while a database is full",
  ],
  [
    "does not add a removed member again",
    "rebuilt",
    carefulPlanner(goals.rebuilt.rules.slice(0, -2)),
    "reports a problem in a healthy cluster",
  ],
];

describe("the proof detects a planner that", () => {
  it.each(wrong)("%s", { timeout }, (_name, goal, planner, found) => {
    const tally = newTally();
    for (const world of nearlyWell([3])) for (const one of casesOf(world, goal)) prove(one, tally, planner);
    expect(Object.keys(tally.violations).join("; ")).toContain(found);
  });
});

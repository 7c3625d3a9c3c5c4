/**
 * A sample of the proof. The whole proof is `npm run proof`.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import { converge } from "../../src/engine/plan/converge.ts";
import { changes } from "./changes.ts";
import { explores, seed } from "../support/matrix.ts";
import { endings, judgeEnding } from "./endings.ts";
import { mutations } from "./mutations.ts";
import { newTally, prove, proveAgain } from "./proof.ts";
import { cachingPlanner } from "./remember.ts";
import { all, some } from "./sample.ts";
import { formatTally } from "./say.ts";

/** A sample has a sixth of the worlds. */
const nth = (every: number): number => (explores ? every : 6 * every);
const timeout = 600_000;

describe("plans for members in every state and every change of the cluster file", () => {
  it(
    "keep data and quorum in clusters of one and two, also when a run is interrupted or another member is lost",
    { timeout },
    () => {
      const tally = newTally();
      const planner = cachingPlanner();
      for (const world of all([1])) proveAgain(world, tally, planner);
      for (const world of all([2], nth(11), seed)) proveAgain(world, tally, planner);
      for (const world of all([2])) prove(world, tally, planner);
      console.log(formatTally("one and two members, every world", tally));
      expect(tally.plans).toBeGreaterThan(10_000);
      expect(tally.violations).toEqual({});
    },
  );

  it("keep data and quorum in a sample of clusters of three, four and five", { timeout }, () => {
    const tally = newTally();
    const planner = cachingPlanner();
    for (const world of all([3], nth(19), seed)) prove(world, tally, planner);
    for (const world of all([3], nth(2_003), seed)) proveAgain(world, tally, planner);
    for (const world of all([4], nth(997), seed)) prove(world, tally, planner);
    for (const change of changes.filter(({ added }) => added === undefined).slice(0, 6))
      for (const world of some(change, 5, nth(997), seed)) prove(world, tally, planner);
    console.log(formatTally(`three members and more, by seed ${seed}`, tally));
    expect(tally.violations).toEqual({});
  });

  it("keep data and quorum in whatever order the file names the members", { timeout }, () => {
    const tally = newTally();
    const planner = cachingPlanner();
    for (const world of all([2], nth(3), seed, true)) prove(world, tally, planner);
    for (const world of all([3], nth(499), seed, true)) prove(world, tally, planner);
    console.log(formatTally(`two and three members in every order, by seed ${seed}`, tally));
    expect(tally.violations).toEqual({});
  });
});

describe("plans that stop or remove a cluster", () => {
  it.each(endings)(
    "stop every member whose host is reachable, and remove no data too early: %s",
    { timeout },
    (goal) => {
      const found: Record<string, string> = {};
      for (const world of all([1, 2, 3], nth(7), seed))
        for (const violation of judgeEnding(world, goal)) found[violation] ??= world.label();
      expect(found).toEqual({});
    },
  );
});

describe("the planner with a cache", () => {
  it("makes the same plans as without", { timeout }, () => {
    const planner = cachingPlanner();
    for (const { request, facts } of all([2, 3], nth(61), seed))
      expect(planner(request, facts, [])).toEqual(converge(request, facts, []));
  });
});

describe("the proof detects a planner that", () => {
  const worlds = [...all([3], 101, 1)];
  it.each(mutations.map((mutation) => [mutation.name, mutation] as const))(
    "%s",
    { timeout },
    (_, { planner, found }) => {
      const tally = newTally();
      const isFound = (): boolean => Object.keys(tally.violations).some((what) => what.includes(found));
      for (const world of worlds) {
        prove(world, tally, planner);
        if (isFound()) break;
      }
      expect(isFound(), Object.keys(tally.violations).join("; ")).toBe(true);
    },
  );
});

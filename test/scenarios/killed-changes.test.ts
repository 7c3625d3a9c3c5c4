/**
 * Kills quorate at every step boundary of every change. The next runs must reach the state of an undisturbed run.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import type { Facts } from "../../src/engine/observe/facts.ts";
import { quorum } from "../../src/engine/observe/quorum.ts";
import { attempt, factsNow, type Attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { spread, spreadPoints } from "../support/matrix.ts";
import { changes, type Change } from "./changes.ts";
import { die, killedAtAction } from "./killed-at-action.ts";
import { withAnyLeader } from "./reference.ts";

async function prepareWorld({ from, to, prepare }: Change): Promise<FakeWorld> {
  const world = new FakeWorld(from);
  await attempt(world);
  world.add(to);
  prepare?.(world);
  return world;
}

/** Runs quorate until nothing is left to do, at most four times. @returns the final facts */
async function runToCompletion(world: FakeWorld, { to: spec, options }: Change, label: string): Promise<Facts> {
  let last: Attempt | undefined;
  for (let run = 0; run < 4; run += 1) {
    last = await attempt(world, { spec, ...options });
    expect([last.error?.message, last.report?.failure], label).toEqual([undefined, undefined]);
    if (last.report === undefined && last.plan?.stages.length === 0) break;
  }
  expect([last?.plan?.stages, last?.plan?.problems.filter(({ severity }) => severity !== "warn")], label).toEqual([
    [],
    [],
  ]);
  expect(world.etcd.amnesia, label).toEqual([]);
  expect(world.machines.filter(({ lock }) => lock !== undefined)).toEqual([]);
  waitForRemovedMembers(world);
  return withAnyLeader(await factsNow(world, { spec }));
}

/** A removed member exits a little later. */
function waitForRemovedMembers(world: FakeWorld): void {
  for (let turn = 0; turn < 2; turn += 1) {
    world.etcd.settle();
    world.clock.advance(10_000);
  }
}

describe("a change reaches the same state after quorate was killed at any step boundary and run again", () => {
  it.each(changes)("$label", { timeout: 900_000 }, async (change) => {
    const undisturbed = await prepareWorld(change);
    const { boundaries, report } = await attempt(undisturbed, { spec: change.to, ...change.options });
    expect([report?.outcome, report?.failure], change.label).toEqual(["done", undefined]);
    waitForRemovedMembers(undisturbed);
    const expected = withAnyLeader(await factsNow(undisturbed, { spec: change.to }));
    const points = spreadPoints(`scenarios/killed-changes/${change.label}`, boundaries, 5);
    for (const at of points) {
      const world = await prepareWorld(change);
      const first = await attempt(world, {
        spec: change.to,
        ...change.options,
        atBoundary: (n, session) => (n === at ? die(session) : undefined),
      });
      expect(first.killed).toBe(true);
      const label = `killed at boundary ${at} of ${boundaries}`;
      // An operator takes some seconds to start the next run, and by then started members serve.
      world.etcd.settle();
      world.clock.advance(10_000);
      if (change.options?.downtime !== true)
        expect(quorum(await factsNow(world, { spec: change.to })).spare, label).toBeGreaterThanOrEqual(0);
      expect(await runToCompletion(world, change, label), label).toEqual(expected);
    }
    console.log(`${change.label}: killed at ${points.length} of ${boundaries} boundaries`);
  });
});

describe("a change of all addresses", () => {
  const change = changes.find(({ label }) => label === "other-addresses-for-all");
  const points = Array.from({ length: 40 }, (_, index) => index + 1);

  it(
    "is completed by the next runs after quorate was killed in the middle of a step",
    { timeout: 900_000 },
    async () => {
      if (change === undefined) throw new Error("no such change");
      let kills = 0;
      for (const at of spread("scenarios/killed-readdressing", points, 10)) {
        const world = await prepareWorld(change);
        kills += Number((await killedAtAction(world, at, { spec: change.to })).killed);
        waitForRemovedMembers(world);
        await runToCompletion(world, change, `killed at action ${at}`);
      }
      console.log(`killed at ${kills} actions`);
      expect(kills).toBeGreaterThan(0);
    },
  );
});

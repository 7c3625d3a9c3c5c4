/** @module-tag slow */
import { describe, expect, it } from "vitest";
import { attempt, factsNow, type Attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec, type SampleSpecOptions } from "../fake/sample-spec.ts";
import type { Goal } from "../../src/engine/plan/plan.ts";
import { die, killedAtAction } from "./killed-at-action.ts";
import { spreadPoints } from "../support/matrix.ts";
import { Scenario } from "./scenario.ts";
import { formedFacts, withAnyLeader } from "./reference.ts";

/** Runs quorate twice after it was killed: the first run must complete the work, and the second have nothing to do. */
async function runToCompletion(world: FakeWorld, goal: Goal = "running"): Promise<Attempt[]> {
  expect(world.machines.filter(({ lock }) => lock !== undefined)).toEqual([]);
  const second = await attempt(world, { goal });
  const third = await attempt(world, { goal });
  expect([second.error?.message, second.report?.failure, second.plan?.problems]).toEqual([undefined, undefined, []]);
  expect([third.error?.message, third.plan?.stages, third.plan?.problems]).toEqual([undefined, [], []]);
  expect(world.etcd.amnesia).toEqual([]);
  return [second, third];
}

const specs: readonly (SampleSpecOptions & { readonly label: string })[] = [
  { label: "1 member", members: 1 },
  { label: "3 members", members: 3 },
  { label: "5 members", members: 5 },
  { label: "3 local members", members: 3, kind: "process" },
  { label: "3 members with keys that are generated on their hosts", members: 3, keysOn: "host" },
];

describe("a cluster reaches the same state after quorate was killed at any step boundary and run again", () => {
  it.each(specs)("$label", async (options) => {
    const spec = sampleSpec(options);
    const { facts, boundaries } = await formedFacts(spec);
    const points = spreadPoints(`scenarios/killed/${options.label}`, boundaries, 12);
    for (const at of points) {
      const world = new FakeWorld(spec);
      const first = await attempt(world, { atBoundary: (n, session) => (n === at ? die(session) : undefined) });
      expect(first.killed).toBe(true);
      await runToCompletion(world);
      expect(withAnyLeader(await factsNow(world)), `killed at boundary ${at}`).toEqual(facts);
    }
    console.log(`${options.label}: killed at ${points.length} of ${boundaries} boundaries`);
  });

  it("while the cluster is stopped or destroyed", async () => {
    for (const goal of ["stopped", "absent"] as const) {
      let at = 1;
      for (; ; at += 1) {
        const world = new FakeWorld(sampleSpec());
        await attempt(world);
        const first = await attempt(world, { goal, atBoundary: (n, session) => (n === at ? die(session) : undefined) });
        if (!first.killed) break;
        await runToCompletion(world, goal);
        const states = world.machines.map(({ supervisor, files }) => [
          supervisor.process,
          files.isFolder("/var/lib/etcd"),
        ]);
        expect(states, `${goal}, killed at boundary ${at}`).toEqual(
          Array.from({ length: 3 }, () => [undefined, goal === "stopped"]),
        );
      }
      console.log(`${goal}: killed at each of ${at - 1} boundaries`);
    }
  });
});

describe("a cluster reaches the same state after quorate was killed in the middle of a step and run again", () => {
  it.each(specs.filter(({ members }) => members !== 5))("$label", async (options) => {
    const spec = sampleSpec(options);
    const { facts, actions } = await formedFacts(spec);
    const points = spreadPoints(`scenarios/killed-at-action/${options.label}`, actions, 12);
    let kills = 0;
    for (const at of points) {
      const world = new FakeWorld(spec);
      kills += Number((await killedAtAction(world, at)).killed);
      await runToCompletion(world);
      expect(withAnyLeader(await factsNow(world)), `killed at action ${at}`).toEqual(facts);
    }
    // The run does not wait for the records that it sends after the last step.
    const awaited = points.filter((at) => at <= actions - 5 * spec.members.length);
    expect(kills).toBeGreaterThanOrEqual(awaited.length);
    console.log(`${options.label}: killed at ${kills} of ${actions} actions`);
  });
});

describe("an interrupted run", () => {
  it("stops after the current stage, and the next run continues", async () => {
    const scenario = new Scenario();
    const interruption = new AbortController();
    await scenario.up({
      remark: "Ctrl-C while the first member is started",
      signal: interruption.signal,
      onEvent: (event) => (event.type === "stage-started" && event.stage === 1 ? interruption.abort() : undefined),
    });
    await scenario.up();
    await scenario.expectGolden("interrupt");
  });

  it("stops after any stage, and the next run reaches the same state", async () => {
    const spec = sampleSpec();
    const { facts } = await formedFacts(spec);
    for (let stage = 0; stage < 4; stage += 1) {
      const world = new FakeWorld(spec);
      const interruption = new AbortController();
      const first = await attempt(world, {
        signal: interruption.signal,
        onEvent: (event) => (event.type === "stage-done" && event.stage === stage ? interruption.abort() : undefined),
      });
      expect([first.report?.outcome, first.report?.stagesDone]).toEqual(
        stage === 3 ? ["done", 4] : ["interrupted", stage + 1],
      );
      if (stage < 3) await runToCompletion(world);
      expect(withAnyLeader(await factsNow(world))).toEqual(facts);
    }
  });
});

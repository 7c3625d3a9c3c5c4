/** @module-tag slow */
import { describe, expect, it } from "vitest";
import { attempt, factsNow } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { cutOff, losesPower } from "./host-faults.ts";
import { spread } from "../support/matrix.ts";
import { formedFacts, withAnyLeader } from "./reference.ts";
import { Scenario } from "./scenario.ts";

const losses = [losesPower("loses its power"), cutOff("cannot be reached any more")];

describe("a host that fails at any step boundary", () => {
  it.each(losses)(
    "does not damage the cluster, and the next run continues when the host is back: $label",
    { timeout: 300_000 },
    async ({ label, inject, resolve }) => {
      const spec = sampleSpec();
      const { facts, boundaries } = await formedFacts(spec);
      const outcomes: Record<string, number> = {};
      for (const name of spread(label, ["a", "b", "c"], 1)) {
        for (let at = 1; at <= boundaries; at += 1) {
          const world = new FakeWorld(spec);
          const first = await attempt(world, {
            atBoundary: (n) => (n === at ? inject(world.machine(name)) : undefined),
          });
          const outcome = `${first.report?.outcome ?? "none"} ${first.report?.failure?.code ?? ""}`;
          outcomes[outcome] = (outcomes[outcome] ?? 0) + 1;
          expect(first.report, `${name} lost at boundary ${at}: ${first.error?.message}`).toBeDefined();
          const second = await attempt(world);
          expect(["degraded", undefined], `${name} still unreachable: ${second.report?.failure?.message}`).toContain(
            second.report?.outcome,
          );
          resolve(world.machine(name));
          world.etcd.settle();
          world.clock.advance(1_000);
          const third = await attempt(world);
          expect(
            [third.error, third.report?.failure, third.plan?.problems],
            `${name} back after boundary ${at}`,
          ).toEqual([undefined, undefined, []]);
          expect(withAnyLeader(await factsNow(world))).toEqual(facts);
          expect(world.etcd.amnesia).toEqual([]);
          expect(world.machines.filter(({ lock }) => lock !== undefined)).toEqual([]);
        }
      }
      console.log("outcomes of the run in which the host was lost:", JSON.stringify(outcomes));
    },
  );

  it("is reported during the run", async () => {
    const scenario = new Scenario();
    await scenario.up({
      remark: "b loses power while the others are started",
      onEvent: (event) =>
        event.type === "stage-started" && event.stage === 2 ? scenario.world.machine("b").powerOff() : undefined,
    });
    await scenario.up({ remark: "b is still off" });
    scenario.event("b is on", () => scenario.world.machine("b").powerOn());
    await scenario.up();
    await scenario.expectGolden("host-lost");
  });
});

describe("an action that fails on a host", () => {
  it("ends the run in its stage, and the next run continues", { timeout: 300_000 }, async () => {
    const spec = sampleSpec({ members: 2 });
    const { facts, actions } = await formedFacts(spec);
    for (let at = 1; at <= actions; at += 1) {
      const world = new FakeWorld(spec);
      let count = 0;
      for (const machine of world.machines) {
        machine.beforeAction = () => {
          count += 1;
          if (count === at) throw new Error("Input/output error");
        };
      }
      const first = await attempt(world).catch((error: unknown) => ({ report: undefined, error }));
      const began = first.report?.failure?.code ?? "none";
      expect(["none", "E_HOST_COMMAND"], `action ${at}`).toContain(began);
      const second = await attempt(world);
      expect([second.error, second.report?.failure]).toEqual([undefined, undefined]);
      expect(withAnyLeader(await factsNow(world)), `after action ${at} had failed`).toEqual(facts);
    }
    console.log(`${actions} actions failed once each`);
  });
});

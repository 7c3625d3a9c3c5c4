/** Which fault a drill plans, and when it refuses. */
import { describe, expect, it } from "vitest";
import { reportOf } from "../../src/jobs/drill/report.ts";
import { parseSpec } from "../../src/cluster-file/load.ts";
import { planDrill, type DrillOptions } from "../../src/jobs/drill/plan-drill.ts";
import { withMember } from "../../src/engine/observe/facts.ts";
import { kindOf } from "../../src/engine/steps/kinds.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

async function running(spec = sampleSpec()): Promise<FakeWorld> {
  const world = new FakeWorld(spec);
  expect((await attempt(world)).report?.outcome).toBe("done");
  return world;
}

async function planned(world: FakeWorld, options: DrillOptions = {}): Promise<string> {
  const { plan } = await planDrill(world.spec, world.session(), options);
  return [...plan.stages.map(({ title }) => title), ...plan.problems.map((one) => `${one.code} ${one.message}`)].join();
}

describe("the plan of a drill", () => {
  it.each<[DrillOptions, string]>([
    [{}, "kill the leader a under load"],
    [{ member: "c" }, "kill the follower c under load"],
    [{ fault: "transfer-leadership" }, "transfer leadership from a under load"],
  ])("for %j is: %s", async (options, expected) => {
    expect(await planned(await running(), options)).toBe(expected);
  });

  it.each([
    ["kill-follower", /^transfer/],
    ["transfer-leadership", /^kill the follower/],
    ["kill-leader", /^kill the follower/],
  ] as const)("takes the cluster file's next fault after %s", async (fault, next) => {
    const drill = { everyMs: 60_000, faults: ["kill-follower", "transfer-leadership"] } as const;
    const world = await running({ ...sampleSpec(), drill });
    const subject = { run: "1", cluster: "", at: "", fault, member: "a", version: "" };
    await world.session().ledger.recordDrills([reportOf(subject, { inflicted: true, troubles: [], doubts: [] })]);
    expect(await planned(world)).toMatch(next);
  });

  it.each(["certificates", "binaries"] as const)("is refused when the member's host lacks its %s", async (part) => {
    const world = await running();
    const { files, member } = world.machine("b");
    files.remove(member.paths[part]);
    expect(await planned(world, { member: "b" })).toMatch(`E_DRILL b might not start again: the ${part}`);
  });

  it.each([
    ["has become the leader", "b", { leader: true }, "E_DRILL"],
    ["is needed, since another one has failed", "c", { serving: "no" }, "E_NO_SPARE"],
  ] as const)("does not kill a follower that %s", async (_, member, change, code) => {
    const world = await running();
    const { plan } = await planDrill(world.spec, world.session(), { member: "b" });
    const now = withMember(plan.before, member, change);
    expect(plan.stages[0]?.steps.map((step) => kindOf(step).guard?.(step, now)?.code)).toEqual([code]);
  });
});

describe("`drill` in the cluster file", () => {
  const read = (drill: string): unknown =>
    parseSpec(`name: x\nmembers: { a: 10.0.0.1, b: 10.0.0.2, c: 10.0.0.3 }\ndrill: ${drill}`, { file: "/x.yaml" })
      .drill;

  it("has all faults by default", () => {
    const faults = ["kill-leader", "kill-follower", "transfer-leadership"];
    expect(read("{ every: 1h }")).toEqual({ everyMs: 3_600_000, faults });
  });

  it.each([
    ["{ every: 30s }", /no time between/],
    ["{ every: 1d, faults: [] }", /needs a fault/],
    ["{ every: 1d, faults: [fire] }", /fire/],
  ])("is refused as %s", (drill, message) => expect(() => read(drill)).toThrow(message));
});

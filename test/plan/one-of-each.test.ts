import { afterAll, beforeAll, expect, it } from "vitest";
import { judges } from "../../src/engine/conformance/judge.ts";
import { silent, withMember } from "../../src/engine/observe/facts.ts";
import type { GoalKind } from "../../src/engine/plan/goals/goal.ts";
import { goals, type Goal } from "../../src/engine/plan/goals/goals.ts";
import { planLines } from "../../src/render/plan-text.ts";
import { plain } from "../../src/render/style.ts";
import { kinds, type Step } from "../../src/engine/steps/kinds.ts";
import type { StepBase, StepKind } from "../../src/engine/steps/step.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

/** The product has neither this kind of step nor this goal: each is added with one entry in a table. */
interface RestMember extends StepBase {
  readonly kind: "rest-member";
  readonly unit: string;
}

const restMember: StepKind<RestMember> = {
  kind: "rest-member",
  risk: "restart",
  actsOn: "host",
  guardedBy: ["cluster"],
  process: "stops",
  timeoutMs: 5_000,
  title: () => "let etcd rest",
  removes: () => ["/run/busy"],
  guard: (step, now) =>
    now.members[step.member]?.leader === true ? { code: "E_NO_SPARE", message: "the leader does not rest" } : undefined,
  effect: (step, now) => withMember(now, step.member, { process: "stopped", config: "", peer: "unknown", ...silent }),
  run: async ({ member, unit }, { world }) => {
    await world.host(member).act([{ do: "stop", unit, graceSeconds: 1 }]);
  },
};

const rested: GoalKind<"rested"> = {
  goal: "rested",
  rules: [
    ({ spec }, now) => {
      const up = spec.members.filter(({ name }) => now.members[name]?.process === "up");
      const next = up.find(({ name }) => now.members[name]?.leader !== true);
      if (up.length < 3 || next === undefined) return undefined;
      const step: RestMember = { kind: "rest-member", member: next.name, unit: next.unit };
      return { title: `${next.name} rests`, steps: [step as unknown as Step] };
    },
  ],
  hazards: [],
  nothingToDo: (cluster) => `Nothing to do: one member of ${cluster} rests.`,
};

const steps = kinds as unknown as Record<string, unknown>;
const goalTable = goals as unknown as Record<string, unknown>;
const judgeTable = judges as unknown as Record<string, unknown>;
const goal = "rested" as Goal;
const layout = { style: plain, width: 100, versionSource: "the cluster file" };

beforeAll(() => {
  steps[restMember.kind] = restMember;
  goalTable[rested.goal] = rested;
  judgeTable[rested.goal] = [];
});
afterAll(() => {
  delete steps[restMember.kind];
  delete goalTable[rested.goal];
  delete judgeTable[rested.goal];
});

it("plans, prints and runs a new kind of step for a new goal", async () => {
  const world = new FakeWorld(sampleSpec());
  await attempt(world);
  const first = await attempt(world, { goal });
  expect(first.report?.outcome).toBe("done");
  expect(first.plan?.stages.map(({ steps: [step] }) => step?.kind)).toEqual(["rest-member"]);
  const printed = first.plan === undefined ? [] : planLines(first.plan, layout);
  expect(printed.join("\n")).toMatch(
    /~ let etcd rest +starts or stops a process\n +\/run\/busy\n +then {2}2 of 3 voters/,
  );
  const stopped = first.plan?.stages[0]?.steps[0]?.member ?? "";
  expect(world.machine(stopped).done.filter((line) => line.startsWith("stop"))).toHaveLength(1);
  const second = await attempt(world, { goal });
  expect(second.report).toBeUndefined();
  expect(second.plan && planLines(second.plan, layout)).toEqual([
    `Nothing to do: one member of ${world.spec.name} rests.`,
  ]);
});

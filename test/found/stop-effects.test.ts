import { expect, test } from "vitest";
import type { StopEffect } from "../../src/adapters/host/host.ts";
import { stopHazards } from "../../src/engine/plan/hazards/stop-effects.ts";
import type { Goal } from "../../src/engine/plan/goals/goals.ts";
import type { Problem } from "../../src/engine/plan/plan.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

function problemsFor(goal: Goal, effect: StopEffect, steps: readonly object[]): Problem[] {
  const hosts = { a: { reach: "reachable", stopEffects: [effect] } };
  return stopHazards(
    { spec: sampleSpec(), observation: { hosts }, goal, request: {} } as never,
    { stages: [{ steps }] } as never,
  );
}

const problemsOf = (effect: StopEffect, ...steps: readonly object[]): string[] =>
  problemsFor("rebuilt", effect, steps).map(({ code, severity, message }) => `${severity} ${code}: ${message}`);

const stop = { kind: "stop-member", member: "a" };
const start = { kind: "start-member", member: "a" };

test("a plan that stops a member names the units that go down with it, once", () => {
  expect(problemsOf({ kind: "dependents", units: ["patroni.service", "flanneld.service"] }, stop, start, stop)).toEqual(
    ["warn E_STOP_EFFECT: systemd stops patroni.service and flanneld.service together with a"],
  );
});

test("a container that its stop would delete is not stopped, also not for a join", () => {
  const refusal = ["refuse E_STOP_EFFECT: the container of a was started with --rm, so a stop would delete it"];
  expect(problemsOf({ kind: "removal" }, stop)).toEqual(refusal);
  expect(problemsOf({ kind: "removal" }, { ...start, joinsByLog: true })).toEqual(refusal);
});

test("a plan that only starts the member, or stops another, says nothing", () => {
  expect(problemsOf({ kind: "hook" }, start, { ...stop, member: "b" })).toEqual([]);
});

test.each([
  ["restarted", "restart-member", ["quorate starts it again with a"]],
  ["stopped", "stop-member", ["quorate will not start it again; use systemctl for that"]],
  ["absent", "stop-member", ["quorate will not start it again; use systemctl for that"]],
  ["running", "retire-member", ["quorate will not start it again; use systemctl for that"]],
  ["drilled", "kill-member", ["the host starts it again with a, also if quorate is killed"]],
] as const)("a plan for the goal %s with %s says whether a dependent unit comes back", (goal, kind, expected) => {
  const problems = problemsFor(goal, { kind: "dependents", units: ["patroni.service"] }, [{ kind, member: "a" }]);
  expect(problems.map(({ next }) => next)).toEqual(expected);
});

test("a plan that starts a pod in kubelet's back-off says that its image may get another name", () => {
  expect(problemsOf({ kind: "back-off" }, start)).toEqual([
    expect.stringMatching(/^warn .*by its digest in the pod of a,/),
  ]);
  expect(problemsOf({ kind: "back-off" }, stop, { ...start, joinsByLog: true })).toHaveLength(1);
  expect(problemsOf({ kind: "back-off" }, stop)).toEqual([]);
});

test("a plan that cannot avoid kubelet's back-off says how much longer it may take", () => {
  expect(problemsOf({ kind: "held-back", heldSeconds: 80 }, start)).toEqual([expect.stringMatching(/^warn .* 80 s/)]);
  expect(problemsOf({ kind: "held-back", heldSeconds: 80 }, stop)).toEqual([]);
});

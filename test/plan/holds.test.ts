import { expect, test } from "vitest";
import { holdsBefore, staysHeld } from "../../src/engine/plan/holds.ts";
import type { Plan } from "../../src/engine/plan/plan.ts";

const stage = (...steps: (readonly [string, string])[]) => ({
  title: "",
  steps: steps.map(([kind, member]) => ({ kind, member })),
});

function holdsOf(goal: string, stages: ReturnType<typeof stage>[]) {
  const before = { members: { a: { process: "up" }, b: { process: "stopped" }, c: { process: "stopped" } } };
  const plan = { goal, before, stages } as unknown as Plan;
  return stages.map((_, index) => holdsBefore(plan, index));
}

const restore = [
  stage(["send-data", "a"], ["send-data", "b"]),
  stage(["stop-member", "a"]),
  stage(["exchange-data", "a"], ["exchange-data", "b"]),
  stage(["start-member", "a"], ["start-member", "b"], ["start-member", "c"]),
];

test("a repair holds nobody while it prepares, and then those that it stops or whose data it replaces", () => {
  const atTheStop = [
    { member: "a", isStopped: false },
    { member: "b", isStopped: true },
  ];
  expect(holdsOf("restored", restore)).toEqual([[], atTheStop, [], []]);
});

test("a member that is down already is held before its data is moved", () => {
  const rebuild = [stage(["remove-member", "b"]), stage(["move-aside", "b"]), stage(["start-member", "b"])];
  expect(holdsOf("rebuilt", rebuild)).toEqual([[], [{ member: "b", isStopped: true }], []]);
});

test("a stop on request holds nobody", () => {
  expect(holdsOf("member-stopped", [stage(["stop-member", "a"])])).toEqual([[]]);
});

const after = { members: { a: { process: "stopped" }, b: { process: "up" }, c: { process: "stopped" } } };
const stages = [
  stage(["disable-member", "a"], ["disable-member", "b"], ["stop-member", "c"]),
  stage(["move-aside", "a"], ["move-aside", "b"]),
  stage(["start-member", "b"]),
];

const heldAfter = (plan: object): string[] =>
  ["a", "b", "c"].filter((name) => staysHeld({ after, ...plan } as unknown as Plan, name));

test("a member stays held after a round of a repair that has stopped it, and has not started it again", () => {
  expect(heldAfter({ goal: "recovered", stages })).toEqual(["a", "c"]);
});

test("a later round does not release the members that an earlier one has left stopped", () => {
  expect(heldAfter({ goal: "rebuilt", stages: [stage(["start-member", "b"])] })).toEqual(["a", "c"]);
});

test("an undo keeps only the members held that it disables, and `destroy` none", () => {
  expect(heldAfter({ goal: "restore-undone", stages })).toEqual(["a"]);
  expect(heldAfter({ goal: "absent", stages })).toEqual([]);
});

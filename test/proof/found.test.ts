/** Worlds in which the proof has found errors of the planner. */
import { describe, expect, it } from "vitest";
import { converge } from "../../src/engine/plan/converge.ts";
import type { Plan } from "../../src/engine/plan/plan.ts";
import { worldOf } from "../plan/world-of.ts";
import type { State } from "./alphabet.ts";
import { changes } from "./changes.ts";
import { judges } from "./outcome.ts";
import type { UpkeepGoal } from "./promises.ts";
import { newTally, prove, proveAgain } from "./proof.ts";
import { carefulPlanner, casesOf } from "./upkeep.ts";
import { oneWorld, type World } from "./worlds.ts";

function world(name: string, ...states: State[]): World {
  const change = changes.find((one) => one.name === name);
  if (change === undefined) throw new Error(`no such change: ${name}`);
  const unexpectedMembers = change.unexpected === undefined ? 0 : 1;
  return oneWorld(change, states, states.length - unexpectedMembers);
}

const stepsOf = ({ request, facts }: World): string[] =>
  converge(request, facts, []).stages.flatMap(({ steps }) => steps.map(({ kind, member }) => `${kind} ${member}`));

function violations(one: World, how: typeof prove | typeof proveAgain = prove): object {
  const tally = newTally();
  how(one, tally);
  return tally.violations;
}

describe("a learner", () => {
  it("is not started first when a quorum has to form, whatever its position in the file", () => {
    for (const states of [
      ["announced", "stopped", "cut off, serving"],
      ["stopped", "announced", "cut off, serving"],
    ] as const) {
      const found = world("an unexpected member is removed", ...states);
      expect(stepsOf(found)[0]).toBe(`start-member ${states[0] === "stopped" ? "a" : "b"}`);
      expect(violations(found)).toEqual({});
    }
  });

  it("that was added with an old address and never started is removed, and added with the new one", () => {
    const found = world("readdress 1, downtime accepted", "a hop behind", "announced");
    expect(stepsOf(found)).toEqual(expect.arrayContaining(["remove-member b", "add-member b", "start-member b"]));
    expect(stepsOf(found)).not.toContain("update-member b");
    expect(violations(found, proveAgain)).toEqual({});
  });
});

describe("a member that was started while there was no quorum", () => {
  it("counts for the quorum once the others are started, so that an unexpected member can be removed", () => {
    const found = world("an unexpected member is removed", "stopped", "failed", "cut off, dead", "lagging");
    expect(stepsOf(found)).toContain("remove-member d");
    expect(violations(found, proveAgain)).toEqual({});
  });
});

describe("a member with a new address", () => {
  it("is started after the address in the member list was updated, if it was stopped", () => {
    const found = world("readdress 1", "level", "level", "stopped");
    expect(stepsOf(found)).toEqual(["install-unit c", "update-member c", "start-member c"]);
    expect(violations(found, proveAgain)).toEqual({});
  });

  it("is restarted after the address was updated, even if the host of another serving member is unreachable", () => {
    const found = world("readdress 1", "slow learner", "cut off, serving", "level");
    expect(stepsOf(found)).toEqual(["promote-member a", "update-member c", "restart-member c"]);
    expect(violations(found, proveAgain)).toEqual({});
  });

  it("is started before the address is updated, and not restarted afterwards, if there is no quorum without it", () => {
    const found = world("readdress 1", "level", "stopped");
    expect(stepsOf(found)).toEqual(["install-unit b", "start-member b", "update-member b"]);
    expect(violations(found, proveAgain)).toEqual({});
  });
});

/** The plan for one of the cases of a goal. */
function planForCase(goal: UpkeepGoal, what: string, change: string, members: string, asked = {}): Plan {
  const found = [...casesOf(worldOf(change, members), goal)].find((one) => one.label().startsWith(`${goal}, ${what}`));
  if (found === undefined) throw new Error(`no such case: ${what}`);
  const tally = newTally();
  const plan = prove({ ...found, request: { ...found.request, ...asked } }, tally, carefulPlanner());
  expect(tally.violations).toEqual({});
  return plan;
}

describe("a member that is rebuilt", () => {
  it.each([
    ["added", "add 1", "level (leads); level; bare", "add-member"],
    ["started", "none", "stopped; level (leads); level; announced", "start-member"],
  ])("is %s before a member that would otherwise come first", (_what, change, members, kind) => {
    const rebuild = change === "none" ? "d" : "b";
    const { stages } = planForCase("rebuilt", `${rebuild} has other data`, change, members);
    expect(stages.flatMap(({ steps }) => steps)).toContainEqual(expect.objectContaining({ kind, member: rebuild }));
  });

  it("is not reported as rebuilt while the member list has its old address", () => {
    const { problems } = planForCase("rebuilt", "b has other data", "readdress 1", "level (leads); announced", {
      replaceData: [],
    });
    expect(problems).toMatchObject([{ code: "E_NOT_JOINED", member: "b" }]);
  });

  it("is removed at its old address and added again when its data is given up", () => {
    const { stages } = planForCase("rebuilt", "b has other data", "readdress 1", "level (leads); announced");
    const kinds = stages.flatMap(({ steps }) => steps.map(({ kind }) => kind));
    expect(kinds.join(" ")).toMatch(/remove-member .*add-member .*promote-member/);
  });
});

it.each<[string, UpkeepGoal, string, string, string, string]>([
  [
    ...(["no member of the file has all acknowledged writes", "compacted", "nothing is compacted"] as const),
    ...(["remove 2", "removed; level (leads); lagging", "E_NO_QUORUM"] as const),
  ],
  [
    ...(["only a member that is to be removed has all acknowledged writes", "rebuilt", "b has other data"] as const),
    ...(["remove 1", "lagging; level (leads); level", "E_NO_SPARE"] as const),
  ],
  [
    ...(["a member to defragment lags behind", "defragmented", "all are requested"] as const),
    ...(["none", "level (leads); lagging", "E_NOT_CAUGHT_UP"] as const),
  ],
  [
    ...(["the host of a member with a full database is unreachable", "writable", "all are full"] as const),
    ...(["none", "level (leads); level; cut off, serving", "E_DEFRAGMENT"] as const),
  ],
  [
    ...(["a learner has a full database", "writable", "all are full"] as const),
    ...(["none", "level (leads); level; level; learner", "E_DEFRAGMENT"] as const),
  ],
  [
    ...(["there is no quorum to finish the rebuild of a member", "rebuilt", "c has other data"] as const),
    ...(["none", "level; stopped; announced", "E_NO_SPARE"] as const),
  ],
])("plans nothing when %s", (_what, goal, what, change, members, code) => {
  const { stages, problems } = planForCase(goal, what, change, members);
  expect(stages).toEqual([]);
  expect(problems).toContainEqual(expect.objectContaining({ code, severity: "refuse" }));
});

describe("a lost disk", () => {
  it("is reported, and nothing is planned, when the member that a quorum needs hangs", () => {
    const found = world("none", "level", "hung", "disk lost");
    expect(stepsOf(found)).toEqual([]);
    const lost = expect.objectContaining({ code: "E_DATA_LOST", member: "c" }) as unknown;
    expect(converge(found.request, found.facts, []).problems).toContainEqual(lost);
    expect(judges({ ...found.request, replaceData: [] }, found.facts)).toEqual([lost]);
    expect(violations(found)).toEqual({});
  });
});

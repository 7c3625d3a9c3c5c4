import { expect, it } from "vitest";
import { converge } from "../../src/engine/plan/converge.ts";
import { goals } from "../../src/engine/plan/goals/goals.ts";
import { noUpkeep } from "../../src/engine/plan/upkeep.ts";
import { otherwise, type Otherwise } from "./world-of.ts";

const keys = { source: "a file", prefix: "/a", created: 3, overwritten: 2, deleted: 1, digest: "d" };

function stages(other: Otherwise) {
  const { request, facts } = otherwise({
    ...other,
    request: { goal: "keys-written", upkeep: { ...noUpkeep, keys }, ...other.request },
  });
  return converge(request, facts, []).stages;
}

it("writes keys once, through a member that has caught up", () => {
  expect(stages({ members: "lagging; level (leads); level" })).toMatchObject([
    { title: "write keys from a file", steps: [{ kind: "write-keys", member: "b", ...keys }] },
  ]);
});

it("writes nothing without a difference, or without a member that serves", () => {
  for (const upkeep of [undefined, noUpkeep]) expect(stages({ request: { upkeep } })).toEqual([]);
  expect(stages({ members: "hung; hung; hung" })).toEqual([]);
  expect(goals["keys-written"].nothingToDo("prod", "")).toBe("Nothing to do: there is no key to write to prod.");
});

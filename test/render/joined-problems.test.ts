import { expect, test } from "vitest";
import type { Problem } from "../../src/engine/plan/plan.ts";
import { joinedProblems } from "../../src/render/joined-problems.ts";

const full = (member: string, more: Partial<Problem> = {}): Problem => ({
  ...{ code: "E_NO_SPACE", severity: "refuse", member, message: "the disk is full", next: "free space" },
  ...more,
});

test("the same problem of three members is one", () =>
  expect(joinedProblems([full("a"), full("b"), full("c")])).toEqual([full("a, b, c")]));

test("a part that differs has a line for each text, with the members that have it", () => {
  const problems = [full("a", { found: "1 MB" }), full("b", { found: "b has none" }), full("c", { found: "1 MB" })];
  expect(joinedProblems(problems)).toEqual([full("a, b, c", { found: "a, c: 1 MB\nb has none" })]);
});

test("problems of one member, of the cluster, or of another severity stay apart", () => {
  const ofCluster = full("", { member: undefined });
  const problems = [
    full("a"),
    full("a", { message: "so is the other" }),
    ofCluster,
    ofCluster,
    full("b", { severity: "warn" }),
  ];
  expect(joinedProblems(problems)).toEqual(problems);
});

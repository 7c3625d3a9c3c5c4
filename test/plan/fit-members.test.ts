/** Which members may become the leader and handle requests. */
import { expect, it } from "vitest";
import { isFit } from "../../src/engine/plan/rules/reliable-members.ts";
import { otherwise } from "./world-of.ts";

it.each([
  ["accepts a voter that serves", "level (leads); level; level", true],
  ["refuses a learner, even if it serves", "learner; level (leads); level", false],
  ["refuses a stopped voter", "stopped; level (leads); level", false],
])("%s", (_, members, expected) => {
  expect(isFit(otherwise({ members }).facts, "a")).toBe(expected);
});

it("refuses an unknown member", () => {
  expect(isFit(otherwise({ members: "level (leads)" }).facts, "z")).toBe(false);
});

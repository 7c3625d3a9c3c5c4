import { expect, test } from "vitest";
import { actionToFinish } from "../../src/jobs/drill/finish.ts";

const membership = (desired: string, spares: string, listed: string) => ({
  desired: desired.split(" "),
  spares: spares.split(" "),
  listed: listed.split(" "),
});

test.each([
  ["nothing has happened since", membership("a b c", "s t", "a b")],
  ["the spare has joined", membership("a b c", "s t", "a b s")],
  ["the replacement is recorded", membership("a b s", "t", "a b")],
])("a lost host is replaced when %s", (_, now) => {
  expect(actionToFinish({ member: "c", spare: "s" }, now)).toEqual({ kind: "replace", member: "c", spare: "s" });
});

test.each([
  ["its member has joined again", membership("a b c", "s t", "a b c")],
  ["another spare has its place", membership("a b t", "s", "a b t")],
  ["the file has neither it nor the spare as a member", membership("a b", "s t", "a b")],
  ["the file has both as members", membership("a b c s", "t", "a b s")],
  ["the file no longer has the spare", membership("a b c", "t", "a b")],
])("a lost host is left alone when %s", (_, now) => {
  expect(actionToFinish({ member: "c", spare: "s" }, now)).toBeUndefined();
});

test("lost data is rebuilt only while the file has its member", () => {
  expect(actionToFinish({ member: "c" }, membership("a b c", "s", "a b"))).toEqual({ kind: "rebuild", member: "c" });
  expect(actionToFinish({ member: "c" }, membership("a b s", "c", "a b s"))).toBeUndefined();
});

import { expect, test } from "vitest";
import { optionsOf } from "./options.ts";

test("words and flags may come in any order", () => {
  const options = optionsOf(["all", "lab/", "--minutes", "50", "adopt", "--since", "HEAD~2"]);
  expect(options).toMatchObject({ set: "all", words: ["lab/", "adopt"], minutes: 50, since: "HEAD~2", list: false });
});

test.each([
  [["gate", "--minutes", "5"], "this set has no --minutes"],
  [["all", "--seed", "5"], "this set has no --seed"],
  [["all", "--minutes", "soon"], '--minutes needs a whole number above 0, not "soon"'],
  [["all", "--full"], "Unknown option '--full'"],
  [["slow"], 'there is no set "slow"'],
])("refuses %j", (args, message) => {
  expect(() => optionsOf(args)).toThrow(message);
});

import { expect, test } from "vitest";
import { newLines } from "../../src/jobs/logs/logs.ts";

const linesOf = (text: string) => text.split(" ").filter(Boolean);

test.each([
  ["", "a b", "a b", false],
  ["a b", "a b", "", false],
  ["a b c", "b c d e", "d e", false],
  ["a long c", "ng c d", "d", false],
  ["a b", "a b b", "b", false],
  ["c d", "a b c d e", "e", false],
  ["a b", "", "", false],
  ["a b", "x y", "x y", true],
  ["a b", "x b y", "x b y", true],
])("after the log %j, the log %j adds %j", (before, now, added, mayFollowGap) => {
  expect(newLines(linesOf(before), linesOf(now))).toEqual({ lines: linesOf(added), mayFollowGap });
});

/** `npm run test:slow` must name each file that it leaves out for lack of a program, and leave out no other. */
import { existsSync } from "node:fs";
import { expect, test } from "vitest";
import { slowUnitFiles } from "../support/long-files.js";

const { filesLacking } = (await import(new URL("../../scripts/test-programs.mjs", import.meta.url).href)) as {
  filesLacking: (tier: string, has: (program: string) => boolean) => { file: string; command: string }[];
};

test("a file that lacks a program is named in its tier, with the package to install", () => {
  const file = { file: "test/metrics/promtool.test.ts", command: "apt-get install prometheus" };
  expect(filesLacking("unit", (program) => program !== "promtool")).toContainEqual(file);
  expect(filesLacking("e2e", () => false)).not.toContainEqual(file);
  expect(filesLacking("unit", () => true)).toEqual([]);
});

test("`npm test` has no unit test that needs a program", () => {
  const needing = filesLacking("unit", () => false).map(({ file }) => file);
  expect(needing.filter((file) => !slowUnitFiles.includes(file))).toEqual([]);
});

test("every slow unit test file exists", () => {
  expect(slowUnitFiles.filter((file) => !existsSync(new URL(`../../${file}`, import.meta.url)))).toEqual([]);
});

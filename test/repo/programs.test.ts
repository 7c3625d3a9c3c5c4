/** `npm test` must name each file that it leaves out for lack of a program, and leave out no other. */
import { expect, test } from "vitest";

const { filesLacking } = (await import(new URL("../../scripts/test-programs.mjs", import.meta.url).href)) as {
  filesLacking: (tier: string, has: (program: string) => boolean) => { file: string; command: string }[];
};

test("a file that lacks a program is named in its tier, with the package to install", () => {
  const file = { file: "test/metrics/promtool.test.ts", command: "apt-get install prometheus" };
  expect(filesLacking("unit", (program) => program !== "promtool")).toContainEqual(file);
  expect(filesLacking("e2e", () => false)).not.toContainEqual(file);
  expect(filesLacking("unit", () => true)).toEqual([]);
});

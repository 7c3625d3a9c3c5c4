/** The lab follows sections of the guides by their headings. This test finds a missing one without the lab. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { project } from "../lab/folders.ts";
import { guideOutput } from "../lab/guide-output.ts";
import { Guide } from "../lab/guide.ts";

const folder: string = join(project, "test", "lab");
const sources: readonly string[] = readdirSync(folder)
  .filter((name) => name.endsWith(".lab.test.ts"))
  .map((name) => readFileSync(join(folder, name), "utf8"));

const followedIn = (source: string): string[] =>
  [...source.matchAll(/\.follow\(\s*operator,\s*"([^"]+)"/g)].map(([, heading = ""]) => heading);

const offeredIn = (source: string): string[] =>
  [...source.matchAll(/new Guide\("([^"]+)"(?:, "([^"]+)")?\)/g)].flatMap(
    ([, name = "", chapter]) => new Guide(name, chapter).left,
  );

test("the guides have commands or edits in every section that the lab follows", () => {
  expect(sources.flatMap(followedIn).length).toBeGreaterThan(20);
  const missing = sources.flatMap((source) => followedIn(source).filter((one) => !offeredIn(source).includes(one)));
  expect(missing).toEqual([]);
});

test("the lab follows every section with commands or edits, except one that needs a refused version", () => {
  const followed = sources.flatMap(followedIn);
  expect(sources.flatMap(offeredIn).filter((one) => !followed.includes(one))).toEqual(["A version that can lose data"]);
});

test("every expected output belongs to a section that the lab follows", () => {
  const followed = sources.flatMap(followedIn);
  expect(Object.keys(guideOutput).filter((heading) => !followed.includes(heading))).toEqual([]);
});

/**
 * The examples of the last release's manual, on today's build.
 * @module-tag promise/programs
 */
import { beforeAll, expect, it } from "vitest";
import { examplesIn, examplesOf } from "../library/examples.ts";
import { buildLastRelease, checkout, importBuilt, releases } from "./releases.ts";

const { folder } = releases.at(-1)!;

beforeAll(() => buildLastRelease());

examplesOf(folder);

it("the examples that need another cluster find what they import", async () => {
  const imports = examplesIn(folder, "js").flatMap(
    ({ text }) => /^import \{ (.*) \} from "quorate"/m.exec(text)?.[1] ?? [],
  );
  const names = imports.flatMap((list) => list.split(", "));
  expect(names).toContain("connect");
  expect(Object.keys(await importBuilt<object>(checkout, "index.js"))).toEqual(expect.arrayContaining(names));
});

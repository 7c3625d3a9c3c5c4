/** @module-tag slow */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Draft } from "../../src/cluster-file/draft.ts";
import { readSpec } from "../../src/cluster-file/load.ts";
import { writeSpec } from "../../src/cluster-file/write.ts";
import { anyDraft, machine } from "./arbitraries.ts";
import { draftOf } from "./draft-of.ts";

test("reads a written spec as the same spec", async () => {
  await fc.assert(
    fc.property(anyDraft, (draft) => {
      const { spec } = readSpec(writeSpec(draft), machine);
      expect(readSpec(writeSpec(draftOf(spec)), machine).spec).toEqual(spec);
    }),
    { numRuns: 100 },
  );
});

test("preserves values that have a special meaning in YAML, shells or quorate", () => {
  const specialValues = [
    "${HOME}",
    "$${HOME}",
    "a: b",
    "# no comment",
    "- item",
    "yes",
    "null",
    "~",
    "3.10",
    "0644",
    "'",
    '"',
    "\\",
    "[x]",
    "{x}",
    "*x",
    "&x",
    "!x",
    "a:",
    " a ",
    "日本",
    "a #b",
    "%x",
    "@x",
    "`x`",
    "|",
    ">",
  ];
  for (const text of specialValues) {
    const members = [{ name: "a", address: "10.0.0.1" }];
    const draft: Draft = { name: "demo", members, "allow-single": "true", tls: { subject: { O: text } } };
    expect(readSpec(writeSpec(draft), { ...machine, env: { HOME: "/wrong" } }).spec.tls?.subject.O).toBe(text);
  }
});

test("writes the short form when members have only a name and an address", () => {
  const text = writeSpec({
    name: "demo",
    members: [
      { name: "a", address: "10.0.0.1" },
      { name: "b", address: "fd00::2" },
      { name: "c", address: "c.example" },
    ],
  });
  expect(text.split("\n").filter((line) => line !== "" && !line.startsWith("#"))).toEqual([
    "name: demo",
    "members:",
    "  a: 10.0.0.1",
    "  b: fd00::2",
    "  c: c.example",
  ]);
});

/** @module-tag slow */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { QuorateError, QuorateErrors } from "../../src/base/errors/errors.ts";
import { readSpec } from "../../src/cluster-file/load.ts";
import { decodeText } from "../../src/cluster-file/text/document.ts";
import { writeSpec } from "../../src/cluster-file/write.ts";
import { anyDraft, machine } from "./arbitraries.ts";

/** Reads the text, or checks that every problem has a message, a position and a next step. Throws any other error. */
function readOrRefuse(text: string): "read" | "refused" {
  try {
    readSpec(text, machine);
    return "read";
  } catch (error) {
    if (!(error instanceof QuorateErrors)) throw error;
    for (const { message, details, next } of error.problems) {
      expect([details.where, message !== "", next !== ""]).toEqual(["/srv/op/cluster.yaml", true, true]);
      expect(details.line === undefined || (details.line >= 1 && (details.column ?? 1) >= 1)).toBe(true);
    }
    return "refused";
  }
}

const words = [
  "name",
  "members",
  "a",
  "b",
  "10.0.0.1",
  "etcd",
  "settings",
  "tls",
  "off",
  "hosts",
  "local",
  "client",
  "port",
  "listen",
  "paths",
  "data",
  "__proto__",
  "constructor",
  "ca",
  "cert",
];
const punctuation = [
  ": ",
  ":\n  ",
  "\n",
  "\n  ",
  "\n- ",
  "- ",
  "{",
  "}",
  "[",
  "]",
  ", ",
  "&x ",
  "*x",
  "!t ",
  "'",
  '"',
  "#",
  "|\n  ",
  "?",
  "${X}",
  "\t",
  "---\n",
  "<<: ",
  "~",
  "%",
  "\u0000",
  "\uFEFF",
];

test("reads any text or reports its problems", async () => {
  const pieces = fc.array(
    fc.oneof(fc.constantFrom(...words), fc.constantFrom(...punctuation), fc.string({ maxLength: 4, unit: "binary" })),
    { maxLength: 30 },
  );
  await fc.assert(
    fc.property(pieces, (parts) => void readOrRefuse(parts.join(""))),
    { numRuns: 400 },
  );
});

test("reads a valid file with one random change, or reports its problems", async () => {
  const change = fc.tuple(
    anyDraft,
    fc.nat(),
    fc.nat(6),
    fc.oneof(fc.constantFrom(...words, ...punctuation), fc.string({ maxLength: 3 })),
  );
  let read = 0;
  await fc.assert(
    fc.property(change, ([draft, place, length, piece]) => {
      const text = writeSpec(draft);
      const at = place % text.length;
      if (readOrRefuse(text.slice(0, at) + piece + text.slice(at + length)) === "read") read += 1;
    }),
    { numRuns: 150 },
  );
  expect(read).toBeGreaterThan(0);
});

test("decodes any bytes or throws a QuorateError", async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 40 }), (bytes) => {
      try {
        readOrRefuse(decodeText(bytes, "/srv/op/cluster.yaml"));
      } catch (error) {
        expect(error).toBeInstanceOf(QuorateError);
      }
    }),
  );
});

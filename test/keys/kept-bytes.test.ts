import { randomBytes } from "node:crypto";
import { expect, test } from "vitest";
import { KeptBytes } from "../../src/base/files/kept-bytes.ts";

test("copies of any length keep their bytes, and hold little more memory than these", () => {
  const kept = new KeptBytes();
  const originals = [0, 1, 16_384, 16_385, 300_000, ...Array<number>(5_000).fill(700)].map((size) => randomBytes(size));
  const expected = originals.map((bytes) => bytes.toString("hex"));
  const copies = originals.map((bytes) => {
    // What is read between two copies must not stay.
    Buffer.allocUnsafe(4_000);
    return kept.copy(bytes);
  });
  for (const bytes of originals) bytes.fill(0);
  expect(copies.map((bytes) => bytes.toString("hex"))).toEqual(expected);
  const sum = (all: Iterable<{ byteLength: number }>) => [...all].reduce((bytes, one) => bytes + one.byteLength, 0);
  expect(sum(new Set(copies.map(({ buffer }) => buffer)))).toBeLessThan(1.1 * sum(copies));
});

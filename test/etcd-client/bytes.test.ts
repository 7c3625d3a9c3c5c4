import * as fc from "fast-check";
import { expect, it } from "vitest";
import { bytesOf, prefixEnd } from "../../src/adapters/etcd/keys/bytes.ts";

it("encodes text as UTF-8", () => {
  expect(bytesOf("é")).toEqual(Uint8Array.of(0xc3, 0xa9));
});

it.each([
  ["a", [0x62]],
  ["a\u007f", [0x61, 0x80]],
  ["", [0]],
])("returns the range end for the prefix %j", (prefix, end) => {
  expect([...prefixEnd(prefix)]).toEqual(end);
});

it("returns the end of all keys for a prefix that contains only 0xff bytes", () => {
  expect([...prefixEnd(Uint8Array.of(0xff, 0xff))]).toEqual([0]);
  expect([...prefixEnd(Uint8Array.of(1, 0xff))]).toEqual([2]);
});

it("returns an end so that [prefix, end) contains exactly the keys with this prefix", async () => {
  const bytes = fc.uint8Array({ minLength: 1, maxLength: 4 });
  await fc.assert(
    fc.property(bytes, bytes, (prefix, key) => {
      const end = prefixEnd(prefix);
      const isUnlimited = end.length === 1 && end[0] === 0;
      const inside = Buffer.compare(key, prefix) >= 0 && (isUnlimited || Buffer.compare(key, end) < 0);
      expect(inside).toBe(Buffer.from(key).subarray(0, prefix.length).equals(prefix));
    }),
  );
});

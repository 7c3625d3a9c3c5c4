import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Place } from "../../src/adapters/etcd/database/key-index.ts";
import { PlaceIndex } from "../../src/data/keys/place-index.ts";

const files = [{ read: () => Buffer.of(0) }, { read: () => Buffer.of(1) }];

const anyPlace = fc.record({
  file: fc.constantFrom(...files),
  position: fc.maxSafeNat(),
  length: fc.nat(),
  revision: fc.bigInt({ min: 0n, max: 2n ** 63n - 1n }),
  order: fc.nat(),
  lease: fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }),
  version: fc.bigInt({ min: 0n, max: 2n ** 53n }),
});

test("the index has what a Map has after the same writes and deletions, also with numbers of 64 bits", async () => {
  const change = fc.tuple(fc.constantFrom("a", "b", "ab", "\u00ff", "\0"), fc.option(anyPlace, { nil: undefined }));
  const property = fc.property(fc.array(change, { maxLength: 30 }), (changes) => {
    const index = new PlaceIndex();
    const expected = new Map<string, Place>();
    for (const [name, place] of changes) {
      index.set(Buffer.from(name, "latin1"), place);
      if (place === undefined) expected.delete(name);
      else expected.set(name, place);
    }
    expect(index.size).toBe(expected.size);
    expect(index.names().sort()).toEqual([...expected.keys()].sort());
    for (const [name] of changes) expect(index.get(Buffer.from(name, "latin1"))).toEqual(expected.get(name));
    const written = [...expected.values()].sort((a, b) => Number(a.revision - b.revision) || a.order - b.order);
    const positionOf = ({ revision, order }: Place) => [revision, order];
    expect([...index.placesByRevision()].map(positionOf)).toEqual(written.map(positionOf));
  });
  await fc.assert(property);
});

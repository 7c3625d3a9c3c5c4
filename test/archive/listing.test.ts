import * as fc from "fast-check";
import { expect, test } from "vitest";
import { Listing } from "../../src/data/archive/listing.ts";
import { groupsIn } from "../../src/data/archive/merge-groups.ts";
import { NameTable } from "../../src/data/archive/name-table.ts";
import { parseName, stemOf } from "../../src/data/archive/segment-name.ts";
import { memoryVault, range } from "./chains.ts";

interface Drawn {
  first: bigint;
  last: bigint;
  bytes?: number;
  isMerged?: boolean;
  lacks?: "header" | "content" | undefined;
}

function listingOf(segments: readonly Drawn[]): Listing {
  const table = new NameTable();
  for (const [id, { first, last, bytes = 1, isMerged, lacks }] of segments.entries()) {
    const stem = { epoch: 1, first, last, id };
    if (lacks !== "content") table.add({ ...stem, ending: isMerged ? ".merged" : ".events.gz" }, bytes);
    if (lacks !== "header") table.add({ ...stem, ending: isMerged ? ".merged.jsonl" : ".jsonl" }, 1);
  }
  return new Listing(memoryVault(), "b", table);
}

test.each([
  "e0003-000000000004-000000000009-00ab12cd.events.gz.age",
  "e43200-9007199254740993-9223372036854775807-ffffffff.jsonl",
])("the name %s is made again from its numbers", (name) => {
  const parsed = parseName(name);
  expect(parsed && stemOf(parsed) + parsed.ending).toBe(name);
});

test("a listing finds what a search through all whole segments finds", async () => {
  const base = 2n ** 32n - 20n;
  const drawn = fc
    .tuple(
      fc.bigInt(0n, 40n),
      fc.bigInt(0n, 9n),
      fc.boolean(),
      fc.constantFrom(undefined, undefined, "header", "content"),
    )
    .map(([from, more, isMerged, lacks]): Drawn => ({ first: base + from, last: base + from + more, isMerged, lacks }));
  await fc.assert(
    fc.property(fc.array(drawn, { maxLength: 80 }), fc.bigInt(base, base + 50n), (segments, revision) => {
      const listing = listingOf(segments);
      const found = segments.filter(({ first, last, lacks }) => !lacks && first <= revision && revision <= last);
      const texts = (some: readonly Drawn[]) => some.map((one) => `${one.first} ${one.last} ${one.isMerged}`).sort();
      expect(texts(listing.containing(revision))).toEqual(texts(found));
      expect(listing.covers({ first: revision, last: revision })).toBe(found.length > 0);
    }),
  );
});

test.each([200, 20_000])("a day and a half of segments of %i bytes leave a few hundred, or one per MiB", (bytes) => {
  let segments: Drawn[] = [];
  let written = 0;
  const count = 1.5 * 17_280;
  for (const step of range(0, count / 120 - 1)) {
    segments.push(
      ...range(120 * step + 1, 120 * step + 120).map((n) => ({ first: BigInt(n), last: BigInt(n), bytes })),
    );
    for (const group of groupsIn(listingOf(segments), false)) {
      const first = group[0]?.first ?? 0n;
      const last = group.at(-1)?.last ?? 0n;
      const merged = { first, last, isMerged: true, bytes: group.reduce((sum, one) => sum + one.bytes, 0) };
      segments = [...segments.filter((one) => one.last < first || one.first > last), merged];
      written += merged.bytes;
    }
  }
  expect(segments.length).toBeLessThan(200 + (count * bytes) / 2 ** 20);
  expect(written).toBeLessThan(2.1 * count * bytes);
});

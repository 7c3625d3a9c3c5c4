/**
 * The keys and the usage of a file, against plain lists and maps.
 * @module-tag slow
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { viewOf } from "../../src/adapters/etcd/database/byte-view.ts";
import { NameTable } from "../../src/data/keys/name-table.ts";
import type { NamedAmounts } from "../../src/data/keys/usage/usage.ts";
import { openSnapshot, type Snapshot } from "../../src/jobs/open-snapshot.ts";
import { testFolder } from "../pki/test-folder.ts";
import { databaseOf, withDigest, type Write } from "./sample-database.ts";

async function snapshotOf(writes: readonly Write[]): Promise<Snapshot> {
  const path = join(testFolder(), "s.db");
  writeFileSync(path, withDigest(await databaseOf(writes)));
  return openSnapshot(path);
}

const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString();
const namesOf = (rows: readonly NamedAmounts[]): string[] => rows.map(({ name }) => text(name));

const writes: Write[] = [
  ["/r/pods/a/1", "12345"],
  ["/r/pods/a/1", "123"],
  ["/r/pods/b/1", "1"],
  ["/r/big", "x".repeat(100)],
  ["/r/gone/1", "x".repeat(500)],
  ["/r/gone/1"],
  ["/r/pods/a/1", "12"],
  ["plain", ""],
];

test("counts keys, bytes and history by prefix", async () => {
  const usage = await (await snapshotOf(writes)).du();
  expect(usage.revision).toBe(9n);
  expect(usage.prefixes.map((row) => ({ ...row, name: text(row.name) }))).toEqual([
    { name: "/r/gone/", keys: 0, bytes: 0, writes: 0, revisions: 2, storedBytes: 518 },
    { name: "/r/", keys: 1, bytes: 106, writes: 1, revisions: 1, storedBytes: 106 },
    { name: "/r/pods/", keys: 2, bytes: 25, writes: 4, revisions: 4, storedBytes: 55 },
    { name: "", keys: 1, bytes: 5, writes: 1, revisions: 1, storedBytes: 5 },
  ]);
  expect(usage.total).toEqual({ keys: 4, bytes: 136, writes: 6, revisions: 8, storedBytes: 684 });
  expect(namesOf(usage.largest)).toEqual(["/r/big", "/r/pods/a/1", "/r/pods/b/1", "plain"]);
  expect(namesOf(usage.mostRewritten)).toEqual(["/r/pods/a/1", "/r/gone/1"]);
});

test("counts the depth from the prefix, and sums up what is not listed", async () => {
  const usage = await (await snapshotOf(writes)).du({ prefix: "/r/pods", depth: 1, top: 1 });
  expect(namesOf(usage.prefixes)).toEqual(["/r/pods/a/"]);
  expect(usage.others).toEqual({ prefixes: 1, keys: 1, bytes: 12, writes: 1, revisions: 1, storedBytes: 12 });
});

test("has the keys of any history at any revision", async () => {
  const key = fc.string({ unit: fc.constantFrom("/", "a", "é"), minLength: 1, maxLength: 3 });
  const value = fc.nat(9_000).map((length) => "v".repeat(length));
  const history = fc.array(fc.tuple(key, fc.option(value, { nil: undefined, freq: 4 })), { size: "medium" });
  const property = fc.property(history, fc.nat(), key, async (all, number, prefix) => {
    const upTo = number % (all.length + 1);
    const existing = (some: typeof all): [string, string][] =>
      [...new Map(some)]
        .filter((entry): entry is [string, string] => entry[1] !== undefined)
        .sort(([one], [other]) => Buffer.compare(Buffer.from(one), Buffer.from(other)));
    const expected = existing(all.slice(0, upTo));
    const snapshot = await snapshotOf(all);
    await snapshot.readKeys({ revision: BigInt(upTo + 1) }, async (keys) => {
      for (const start of [prefix, "", prefix]) {
        const found: string[][] = [];
        for await (const kv of keys.list(start)) found.push([text(kv.key), text(kv.value)]);
        expect(found).toEqual(expected.filter(([name]) => name.startsWith(start)));
        expect((await keys.get(prefix))?.value.length).toBe(new Map(expected).get(prefix)?.length);
      }
    });
    const sizes = existing(all).map(([name, content]) => ({ name, bytes: Buffer.byteLength(name + content) }));
    const largest = sizes.sort((one, other) => other.bytes - one.bytes).map(({ name }) => name);
    expect(namesOf((await snapshot.du({ top: 2 })).largest)).toEqual(largest.slice(0, 2));
  });
  await fc.assert(property, { numRuns: 25 });
});

test("a table keeps its rows while it grows, also with a name that is longer than a block", () => {
  const names = Array.from({ length: 60_000 }, (_, index) => Buffer.from(`name-${index}`.padEnd(index % 70, "x")));
  names.splice(30_000, 0, Buffer.alloc(3 << 20, "y"), Buffer.alloc(0));
  const table = new NameTable(1);
  for (const _ of [1, 2])
    for (const [at, name] of names.entries()) table.add(table.rowOf(viewOf(name), 0, name.length), 0, at);
  let index = 0;
  let wrong = 0;
  table.forEach((row) => {
    const name = table.nameOf(row);
    if (!name.equals(names[index]!) || table.get(row, 0) !== 2 * index || table.find(name) !== row) wrong += 1;
    index += 1;
  });
  expect({ wrong, index, size: table.size }).toEqual({ wrong: 0, index: names.length, size: names.length });
  expect(table.find(Buffer.from("other"))).toBeUndefined();
});

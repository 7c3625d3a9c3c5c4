/**
 * Whatever quorate's own writer makes, each of its readers reads. etcd keeps such pages after a restore.
 * @module-tag slow
 */
import { randomUUID } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, expect, test } from "vitest";
import { openBoltFile, withBoltFile } from "../../../src/adapters/etcd/database/bolt-file.ts";
import { writeBoltFile, type Pair } from "../../../src/adapters/etcd/database/bolt-writer.ts";
import { hashKvOf } from "../../../src/adapters/etcd/database/hash-kv.ts";
import { liveKeys } from "./live-keys.ts";
import { leaseEntry, leasesIn } from "../../../src/adapters/etcd/database/leases.ts";
import { revisionKey, storeState } from "../../../src/adapters/etcd/database/mvcc.ts";
import { positionReader } from "../../../src/adapters/etcd/database/position.ts";
import { writeSnapshot } from "../../../src/adapters/etcd/database/snapshot-writer.ts";
import { storedMembersIn } from "../../../src/adapters/etcd/database/stored-members.ts";
import { KeyValue } from "../../../src/adapters/etcd/proto/kv.ts";
import { crc32c } from "../../../src/adapters/etcd/wal/crc32c.ts";
import { law } from "../../properties/law.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-readers-"));
afterAll(() => rmSync(folder, { recursive: true }));

interface Shape {
  readonly keys: number;
  /** The values take turns with these sizes. */
  readonly valueBytes: readonly number[];
  readonly members: number;
  readonly removed: number;
  readonly leases: number;
  readonly hasMeta: boolean;
  readonly chunkBytes: number;
}

/** None, few, and around the 255 entries whose list fills the first page of a node. */
const anyCount = fc.oneof(fc.nat(2), fc.integer({ min: 250, max: 260 }), fc.nat(900));

const anyShape: fc.Arbitrary<Shape> = fc.record({
  keys: anyCount,
  valueBytes: fc.array(fc.oneof(fc.nat(8), fc.nat(8), fc.nat(1_500), fc.nat(9_000)), { minLength: 1, maxLength: 3 }),
  members: anyCount,
  removed: anyCount,
  leases: anyCount,
  hasMeta: fc.boolean(),
  chunkBytes: fc.constantFrom(1_000, 4_096, 4_099, 32_768),
});

const numbers = (count: number) => Array.from({ length: count }, (_, index) => index);
const idOf = (number: number) => (0x1000 + number).toString(16);
const pair = (key: string, value: string | Buffer): Pair => ({ key: Buffer.from(key), value: Buffer.from(value) });

function bucketsOf(shape: Shape): Map<string, Pair[]> {
  const changes = numbers(shape.keys).map((number) => {
    const value = Buffer.alloc(shape.valueBytes[number % shape.valueBytes.length] ?? 0, number);
    const encoded = KeyValue.encode(KeyValue.create({ key: Buffer.from(`k${number}`), value })).finish();
    return { key: revisionKey(BigInt(number + 2)), value: Buffer.from(encoded) };
  });
  const members = numbers(shape.members).map((number) => pair(idOf(number), `{"isLearner":${number === 1}}`));
  const removed = numbers(shape.removed).map((number) => pair(idOf(number), "removed"));
  return new Map([
    ["alarm", []],
    ["key", changes],
    ["lease", numbers(shape.leases).map((number) => leaseEntry(BigInt(number + 1), 60n))],
    ["members", members],
    ["members_removed", removed],
    ["meta", shape.hasMeta ? [pair("consistent_index", Buffer.from("0000000000000007", "hex"))] : []],
  ]);
}

async function* chunksOf(bytes: Buffer, length: number) {
  for (let at = 0; at < bytes.length; at += length) yield bytes.subarray(at, at + length);
}

async function expectAllToRead(shape: Shape): Promise<void> {
  const buckets = bucketsOf(shape);
  const database = join(folder, randomUUID());
  const snapshot = `${database}.snapshot`;
  await writeBoltFile(database, buckets);
  const source = openBoltFile(database);
  await writeSnapshot(snapshot, source, {}).finally(() => source.close());
  const state = { revision: BigInt(shape.keys + 1), compactRevision: 0n, term: undefined };
  const index = shape.hasMeta ? 7n : 0n;

  const bytes = readFileSync(snapshot);
  const reader = positionReader();
  for await (const chunk of chunksOf(bytes, shape.chunkBytes)) reader.push(chunk);
  expect(reader.end()).toEqual({ ...state, index });
  expect(await storedMembersIn(chunksOf(bytes, shape.chunkBytes))).toEqual({
    members: numbers(shape.members).map((number) => ({ id: idOf(number), isLearner: number === 1 })),
    removed: numbers(shape.removed).map(idOf),
  });

  const joined = (pairs: Iterable<Pair>) => Buffer.concat([...pairs].flatMap(({ key, value }) => [key, value]));
  withBoltFile(snapshot, (file) => {
    file.check();
    expect(file.buckets()).toEqual([...buckets.keys()]);
    for (const [name, pairs] of buckets) {
      expect(joined(file.entries(name)).equals(joined(pairs))).toBe(true);
      expect(joined(file.entries(name, true)).equals(joined(pairs.toReversed()))).toBe(true);
    }
    expect(storeState(file)).toEqual({ ...state, consistentIndex: index, authEnabled: false });
    expect(liveKeys(file).size).toBe(shape.keys);
    expect(leasesIn(file).size).toBe(shape.leases);
    expect(hashKvOf(file)).toBe(crc32c(Buffer.concat([Buffer.from("key"), joined(buckets.get("key") ?? [])])));
  });
  for (const path of [database, snapshot]) rmSync(path);
}

test("every reader reads what the writer wrote", { timeout: 120_000 }, () => law(anyShape, expectAllToRead, 0.2));

const empty: Shape = { keys: 0, valueBytes: [0], members: 0, removed: 0, leases: 0, hasMeta: false, chunkBytes: 4_096 };

test.each<[string, Partial<Shape>]>([
  ["empty buckets", {}],
  ["a branch of more than 255 leaves", { keys: 5_000, valueBytes: [1_000] }],
  ["branches below a branch", { keys: 1_100, valueBytes: [8_000] }],
  ["values of more than 255 pages", { keys: 3, valueBytes: [1_500_000] }],
])("every reader reads %s", (_, shape) => expectAllToRead({ ...empty, ...shape }));

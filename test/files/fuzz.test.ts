/**
 * Damaged databases and logs give a result or the reader's own error, with work that is bounded by their size.
 * @module-tag slow
 */
import { mkdtempSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, expect, test } from "vitest";
import { withBoltFile, type BoltFile } from "../../src/adapters/etcd/database/bolt-file.ts";
import { DamagedDatabase, metaChecksum } from "../../src/adapters/etcd/database/bolt-meta.ts";
import { hashKvOf } from "../../src/adapters/etcd/database/hash-kv.ts";
import { leasesIn } from "../../src/adapters/etcd/database/leases.ts";
import { storeState } from "../../src/adapters/etcd/database/mvcc.ts";
import { positionReader } from "../../src/adapters/etcd/database/position.ts";
import { scanChanges } from "../../src/adapters/etcd/database/scan-changes.ts";
import { authIn } from "../../src/adapters/etcd/database/stored-auth.ts";
import { readWalIdentity } from "../../src/adapters/etcd/wal-identity.ts";
import { crc32c } from "../../src/adapters/etcd/wal/crc32c.ts";
import { messageOf } from "../../src/adapters/etcd/wal/fields.ts";
import { framesIn } from "../../src/adapters/etcd/wal/frames.ts";
import { afterChanges } from "../../src/adapters/etcd/wal/member-changes.ts";
import { parseSnapshot } from "../../src/adapters/etcd/wal/raft-snapshot.ts";
import { requestIn } from "../../src/adapters/etcd/wal/requests.ts";
import { raftMembers } from "../../src/engine/recovery/raft-members.ts";
import { entry, read, segmentsOf, state } from "../recovery/sample-log.ts";
import { databaseOf, nodesIn, pageBytes, type Write } from "./sample-database.ts";

const settings = { numRuns: Number(process.env["QUORATE_LAW_RUNS"] ?? 400) };

const folder = mkdtempSync(join(tmpdir(), "quorate-fuzz-"));
afterAll(() => rmSync(folder, { recursive: true }));

function withFile<T>(bytes: Buffer, use: (file: BoltFile) => T): T {
  writeFileSync(join(folder, "db"), bytes);
  return withBoltFile(join(folder, "db"), use, { mayBeCut: true });
}

const db = await databaseOf(Array.from({ length: 40 }, (_, n): Write => [`/k/${n % 9}`, "v".repeat(60 * n)]));

/** Small numbers are those of pages, and the others are at the limits of lengths. */
const word = fc.oneof(fc.nat(32), fc.constantFrom(0xffff, 0x7fffffff, 0xffffffff), fc.nat());

/** The bytes with a few words or bits changed, and sometimes cut. */
const damaged = (bytes: Buffer, offset: fc.Arbitrary<number>): fc.Arbitrary<Buffer> =>
  fc
    .tuple(fc.array(fc.tuple(offset, word, fc.boolean()), { minLength: 1, maxLength: 4 }), fc.nat(8 * bytes.length))
    .map(([edits, length]) => {
      const copy = Buffer.from(bytes);
      for (const [at, value, isBit] of edits) {
        if (isBit) copy[at]! ^= 1 << (value % 8);
        else copy.writeUInt32LE(value, Math.min(at & ~3, copy.length - 4));
      }
      return copy.subarray(0, length);
    });

/** Most bytes of a database are values, so headers and elements are aimed at. A meta page gets its checksum back. */
const damagedDatabase = damaged(
  db,
  fc.oneof(
    {
      weight: 4,
      arbitrary: fc.tuple(fc.constantFrom(pageBytes, ...nodesIn(db, 1, 2)), fc.nat(120)).map(([a, b]) => a + b),
    },
    { weight: 1, arbitrary: fc.nat(db.length - 1) },
  ),
).map((bytes) => {
  if (bytes.length >= 2 * pageBytes) bytes.writeBigUInt64LE(metaChecksum(bytes.subarray(pageBytes)), pageBytes + 72);
  return bytes;
});

function bytesOfKeys(file: BoltFile): void {
  let bytes = 0;
  scanChanges(file, ({ length }) => (bytes += length));
  expect(bytes).toBeLessThan(db.length);
}

test("the readers of a database file throw only DamagedDatabase", async () => {
  const readers = [(file: BoltFile) => file.check(), bytesOfKeys, storeState, hashKvOf, leasesIn, authIn];
  const reasons = new Set<string>();
  const attempt = (work: () => unknown): void => {
    try {
      work();
    } catch (error) {
      if (!(error instanceof DamagedDatabase)) throw error;
      reasons.add(error.message.replaceAll(/\d+/g, ""));
    }
  };
  const readAll = (file: BoltFile): void => readers.forEach((reader) => attempt(() => reader(file)));
  await fc.assert(
    fc.property(damagedDatabase, (bytes) => attempt(() => withFile(bytes, readAll))),
    settings,
  );
  expect(reasons.size).toBeGreaterThanOrEqual(8);
});

test("the reader of a streamed database throws only RangeError", async () => {
  const property = fc.property(damagedDatabase, (bytes) => {
    const reader = positionReader();
    try {
      for (let at = 0; at < bytes.length; at += 10_000) reader.push(bytes.subarray(at, at + 10_000));
      reader.end();
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
    }
  });
  await fc.assert(property, settings);
});

test("a page that claims gigabytes of a large file is not read", () => {
  const bytes = Buffer.from(db);
  const [leaf = 0] = nodesIn(db, 2).filter((at) => db.readUInt32LE(at + 12) > 0);
  bytes.writeUInt32LE(2 ** 19, leaf + 12);
  bytes.writeUInt32LE(2 ** 20, pageBytes + 56);
  bytes.writeBigUInt64LE(metaChecksum(bytes.subarray(pageBytes)), pageBytes + 72);
  const path = join(folder, "large");
  writeFileSync(path, bytes);
  truncateSync(path, 2 ** 32);
  expect(() => withBoltFile(path, (file) => file.check())).toThrow("a page is longer than its entries");
});

const records = [entry(2n, 1n), state(2n, 1n), entry(2n, 2n), entry(3n, 3n), state(3n, 2n)];
const [segment = Buffer.of()] = segmentsOf(records);

test("a damaged log is read up to its damage, and gains no entry", async () => {
  const starts = records.map((_, count) => segmentsOf(records.slice(0, count))[0]!.length);
  const nearStart = fc.tuple(fc.constantFrom(0, ...starts), fc.nat(20)).map(([start, distance]) => start + distance);
  const property = fc.property(damaged(segment, fc.oneof(nearStart, fc.nat(segment.length - 1))), async (bytes) => {
    readWalIdentity(bytes.subarray(0, 512));
    const log = await read([bytes]);
    expect(log.lastIndex).toBeLessThanOrEqual(3n);
    expect(log.end.offset).toBeLessThanOrEqual(bytes.length);
    for (const { data } of log.tail) expect(Buffer.alloc(2_000, "x").equals(data)).toBe(true);
  });
  await fc.assert(property, settings);
});

const junk = fc.uint8Array({ maxLength: 12 });

test("a log and a Raft snapshot with right checksums may have any content", async () => {
  const request = fc
    .tuple(fc.constantFrom(0x22, 0x2a, 0x32), junk)
    .map(([tag, body]) => Buffer.of(tag, body.length, ...body));
  const number = fc.bigInt(0n, 6n);
  const logged = fc.tuple(number, number, fc.oneof(junk, request)).map((fields) => messageOf(0n, ...fields));
  const record = fc.oneof(fc.tuple(fc.constant(2n), logged), fc.tuple(number, fc.oneof(junk, logged)));
  const property = fc.property(fc.array(record), junk, async (written, members) => {
    const { tail } = await read(segmentsOf(written));
    expect(tail.map(requestIn).length).toBeLessThanOrEqual(written.length);
    const content = messageOf(members, messageOf(members, 1n, 1n));
    expect(parseSnapshot(messageOf(BigInt(crc32c(content)), content))?.index ?? 1n).toBe(1n);
  });
  await fc.assert(property, settings);
});

const texts = fc.oneof(fc.string(), fc.json({ maxDepth: 2 }));

test("a change of members with any content adds at most one member", async () => {
  const described = fc.record({ peerURLs: fc.jsonValue(), name: fc.jsonValue() }).map((value) => JSON.stringify(value));
  const number = fc.bigInt(0n, 4n);
  const change = fc.tuple(number, number, fc.oneof(texts, described)).map(([type, id, text]) => ({
    index: 1n,
    term: 1n,
    isChange: true,
    data: messageOf(0n, type, id, Buffer.from(text)),
  }));
  const property = fc.property(fc.array(change), (changes) => {
    expect(afterChanges([], changes).length).toBeLessThanOrEqual(changes.length);
  });
  await fc.assert(property, settings);
});

test("a Raft snapshot keeps its voters, whatever its v2 store holds", async () => {
  const log = await read([segment]);
  const within = (path: readonly string[], leaf: unknown): unknown =>
    path.reduceRight((child, name) => ({ Children: { [name]: child } }), leaf);
  const store = fc
    .tuple(fc.nat(4), fc.oneof(fc.jsonValue(), fc.record({ Value: fc.oneof(texts, fc.jsonValue()) })))
    .map(([depth, leaf]) =>
      JSON.stringify({ Root: within(["0", "members", "a", "attributes"].slice(0, depth), leaf) }),
    );
  const property = fc.property(fc.oneof(texts, store), (text) => {
    const snapshot = { index: 3n, term: 3n, voters: ["a"], learners: [], v2Store: Buffer.from(text) };
    expect(raftMembers(snapshot, log, [], 3n).map(({ id }) => id)).toEqual(["a"]);
  });
  await fc.assert(property, settings);
});

test("a record of an impossible length ends the log before more is read", async () => {
  let chunks = 0;
  async function* endless(): AsyncGenerator<Buffer> {
    for (; chunks < 1_000; chunks += 1) yield Buffer.alloc(1_024, 0x7f);
  }
  const whole: boolean[] = [];
  for await (const frame of framesIn(endless())) whole.push(frame.whole);
  expect({ whole, chunks }).toEqual({ whole: [false], chunks: 0 });
});

/** Small databases with a known history. */
import { createHash, randomUUID } from "node:crypto";
import { readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { writeBoltFile, type Pair } from "../../src/adapters/etcd/database/bolt-writer.ts";
import { leaseEntry } from "../../src/adapters/etcd/database/leases.ts";
import { revisionKey } from "../../src/adapters/etcd/database/mvcc.ts";
import { KeyValue } from "../../src/adapters/etcd/proto/kv.ts";

/** Without a value, the key is deleted. */
export type Write = readonly [key: string, value?: string | Buffer];

const pair = (key: string, value: string | Buffer): Pair => ({ key: Buffer.from(key), value: Buffer.from(value) });

/** The first write has revision 2, as in etcd. */
export async function databaseOf(writes: readonly Write[]): Promise<Buffer> {
  const versions = new Map<string, bigint>();
  const changes = writes.map(([name, value], index): Pair => {
    const modRevision = BigInt(index + 2);
    const version = value === undefined ? 0n : (versions.get(name) ?? 0n) + 1n;
    versions.set(name, version);
    const key = Buffer.from(name);
    const kv = KeyValue.create(
      value === undefined ? { key } : { key, value: Buffer.from(value), version, modRevision },
    );
    return { key: revisionKey(modRevision, 0, value === undefined), value: Buffer.from(KeyValue.encode(kv).finish()) };
  });
  const buckets = {
    key: changes,
    lease: [leaseEntry(7n, 60n)],
    members: [pair("a1", '{"name":"a"}')],
    authUsers: [pair("root", "\n\u0004root")],
    meta: [pair("consistent_index", revisionKey(9n).subarray(0, 8))],
  };
  const path = join(tmpdir(), `quorate-sample-${randomUUID()}`);
  await writeBoltFile(path, new Map(Object.entries(buckets)));
  const bytes = readFileSync(path);
  rmSync(path);
  return bytes;
}

export const withDigest = (bytes: Buffer): Buffer =>
  Buffer.concat([bytes, createHash("sha256").update(bytes).digest()]);

export const pageBytes = 4_096;

/** The offsets of the pages that begin a branch (1) or a leaf (2). */
export const nodesIn = (bytes: Buffer, ...kinds: readonly number[]): number[] =>
  Array.from({ length: Math.floor(bytes.length / pageBytes) }, (_, page) => page * pageBytes).filter(
    (at) => bytes.readUInt32LE(at) * pageBytes === at && kinds.includes(bytes.readUInt16LE(at + 8)),
  );

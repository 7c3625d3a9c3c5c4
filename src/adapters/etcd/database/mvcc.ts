/** What etcd keeps in the buckets `key` and `meta` (server/storage/mvcc, server/storage/schema). */
import { KeyValue } from "../proto/kv.ts";
import type { BoltFile } from "./bolt-file.ts";
import { corrupt, decoded, type Entry } from "./bolt-tree.ts";

export interface StoreState {
  readonly revision: bigint;
  /** The oldest revision that can be read; 0n when history was never compacted. */
  readonly compactRevision: bigint;
  /** Index of the last raft entry that the database contains. */
  readonly consistentIndex: bigint;
  /** Term of that entry; undefined before etcd 3.5. */
  readonly term: bigint | undefined;
  readonly authEnabled: boolean;
}

/** A put or a deletion. Of a deletion, `kv` has only the key. */
export interface StoredChange {
  readonly revision: bigint;
  readonly deleted: boolean;
  readonly kv: KeyValue;
  readonly entry: Entry;
}

export const revisionBytes = 17;

/** The key of a change: the revision, "_", the position in the transaction, and "t" for a deletion. */
export function revisionKey(revision: bigint, order = 0, deleted = false): Buffer {
  const key = Buffer.allocUnsafe(revisionBytes + Number(deleted))
    .fill("_", 8, 9)
    .fill("t", revisionBytes);
  key.writeBigInt64BE(revision);
  key.writeBigInt64BE(BigInt(order), 9);
  return key;
}

/** @throws DamagedDatabase */
export function storeState(file: BoltFile): StoreState {
  const named = new Map([...file.entries("meta"), ...file.entries("auth")].map((one) => [one.key.toString(), one]));
  const number = (name: string): bigint | undefined => {
    const entry = named.get(name);
    if (entry !== undefined && entry.value.length < 8) throw corrupt(entry.position, `${name} is not a number`);
    return entry?.value.readBigUInt64BE();
  };
  // A compaction that has begun has removed some of the history already.
  const compactRevision = larger(number("scheduledCompactRev") ?? 0n, number("finishedCompactRev") ?? 0n);
  const [last] = changesIn(file, true);
  return {
    revision: larger(last?.revision ?? 1n, compactRevision),
    compactRevision,
    consistentIndex: number("consistent_index") ?? 0n,
    term: number("term"),
    authEnabled: named.get("authEnabled")?.value[0] === 1,
  };
}

const larger = (one: bigint, other: bigint): bigint => (one > other ? one : other);

/** All changes that are not compacted, the oldest first. @throws DamagedDatabase */
export function* changesIn(file: BoltFile, backwards = false): Generator<StoredChange, void> {
  for (const entry of file.entries("key", backwards)) {
    const { key, position } = entry;
    if (key.length < revisionBytes) throw corrupt(position, "a revision is too short");
    const kv = decoded(entry, "a key", (value) => KeyValue.decode(value));
    yield { revision: key.readBigInt64BE(), deleted: key.length > revisionBytes, kv, entry };
  }
}

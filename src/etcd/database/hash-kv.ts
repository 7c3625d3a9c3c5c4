/** etcd's HashKV, computed from a file: CRC-32C of the bucket's name and its entries (server/storage/mvcc/hash.go). */
import type { BoltFile } from "./bolt-file.js";
import { indexOf } from "./key-index.js";
import { revisionBytes, storeState } from "./mvcc.js";

const table = Int32Array.from({ length: 256 }, (_, byte) => {
  let value = byte;
  for (let bit = 0; bit < 8; bit += 1) value = (value >>> 1) ^ (value & 1 ? 0x82f63b78 : 0);
  return value;
});

function crc(before: number, bytes: Uint8Array): number {
  let value = before;
  for (let at = 0; at < bytes.length; at += 1) value = (value >>> 8) ^ (table[(value ^ (bytes[at] ?? 0)) & 0xff] ?? 0);
  return value;
}

/**
 * Comparable only with hashes of the same revision and compact revision.
 * @param revision the newest by default
 * @throws DamagedDatabase
 */
export function hashKvOf(file: BoltFile, revision?: bigint): number {
  const { compactRevision } = storeState(file);
  const kept = new Set(Array.from(indexOf(file, revision).values(), ({ position }) => position));
  let hash = crc(-1, Buffer.from("key"));
  for (const { key, value, position } of file.entries("key")) {
    const written = key.readBigInt64BE();
    if (revision !== undefined && written > revision) break;
    // Of compacted revisions, etcd hashes the current ones, which include the empty change of a revision bump.
    const isCurrent = kept.has(position) || value.length === 0;
    if (written > compactRevision || isCurrent || (kept.size === 0 && key.length === revisionBytes))
      hash = crc(crc(hash, key), value);
  }
  return ~hash >>> 0;
}

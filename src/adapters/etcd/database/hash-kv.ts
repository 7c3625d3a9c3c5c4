/** etcd's HashKV, computed from a file: CRC-32C of the bucket's name and its entries (server/storage/mvcc/hash.go). */
import { crc32c } from "../wal/crc32c.js";
import type { BoltFile } from "./bolt-file.js";
import { indexOf } from "./key-index.js";
import { revisionBytes, storeState } from "./mvcc.js";

/**
 * Comparable only with hashes of the same revision and compact revision.
 * @param revision the newest by default
 * @throws DamagedDatabase
 */
export function hashKvOf(file: BoltFile, revision?: bigint): number {
  const { compactRevision } = storeState(file);
  const kept = new Set(Array.from(indexOf(file, revision).values(), ({ position }) => position));
  let hash = crc32c(Buffer.from("key"));
  for (const { key, value, position } of file.entries("key")) {
    const written = key.readBigInt64BE();
    if (revision !== undefined && written > revision) break;
    // Of compacted revisions, etcd hashes the current ones, which include the empty change of a revision bump.
    const isCurrent = kept.has(position) || value.length === 0;
    if (written > compactRevision || isCurrent || (kept.size === 0 && key.length === revisionBytes))
      hash = crc32c(value, crc32c(key, hash));
  }
  return hash;
}

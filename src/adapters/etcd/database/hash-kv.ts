/** etcd's HashKV, computed from a file: CRC-32C of the bucket's name and its entries (server/storage/mvcc/hash.go). */
import { compareVersions } from "../../../base/versions/versions.ts";
import { crc32c } from "../wal/crc32c.ts";
import type { BoltFile } from "./bolt-file.ts";
import { nameOf } from "./key-index.ts";
import { changesIn, revisionBytes, storeState } from "./mvcc.ts";

/**
 * Comparable only with hashes of the same revision and compact revision.
 * @param revision the newest by default
 * @param version of the etcd whose hash is meant; by default a recent one
 * @throws DamagedDatabase
 */
export function hashKvOf(file: BoltFile, revision?: bigint, version?: string): number {
  const state = storeState(file);
  const { compactRevision } = state;
  const upTo = revision ?? state.revision;
  const current = keptAt(file, upTo, version);
  // Of compacted revisions, etcd hashes the current ones. Without any, it hashes all that the compaction has left.
  const kept = current.size > 0 || compactRevision === 0n ? current : keptAt(file, compactRevision, version);
  let hash = crc32c(Buffer.from("key"));
  for (const { key, value, position } of file.entries("key")) {
    const written = key.readBigInt64BE();
    if (written > upTo) break;
    if (written > compactRevision || (kept.has(position) && key.length === revisionBytes))
      hash = crc32c(value, crc32c(key, hash));
  }
  return hash;
}

/** The positions of the changes that etcd takes for current. The empty change of a revision bump is one. */
function keptAt(file: BoltFile, revision: bigint, version: string | undefined): Set<number> {
  const positions = new Map<string, number>();
  const deletedLast = new Set<string>();
  for (const { kv, deleted, entry, revision: written } of changesIn(file)) {
    if (written > revision) break;
    const name = nameOf(kv.key);
    if (deleted) positions.delete(name);
    else positions.set(name, entry.position);
    if (deleted && written === revision) deletedLast.add(name);
  }
  if (stopsAtDeletion(version)) for (const name of deletedLast) positions.delete(name);
  return new Set(positions.values());
}

/** Since etcd-io/etcd#18274, a key that one revision deletes and writes again counts as deleted at that revision. */
const stopsAtDeletion = (version = "3.6.0"): boolean =>
  compareVersions(version, compareVersions(version, "3.5.0") < 0 ? "3.4.34" : "3.5.16") >= 0;

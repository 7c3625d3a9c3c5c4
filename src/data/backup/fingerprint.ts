/** What a source and its restored copy must agree on. */
import { hashAt, type KvHash, type Member } from "../../adapters/etcd/cluster.ts";
import { compareVersions } from "../../base/versions/versions.ts";

export interface Fingerprint {
  readonly revision: bigint;
  /** Hashes are comparable only between databases that are compacted to the same revision; 0n: never compacted. */
  readonly compactRevision: bigint;
  readonly hashKv: number;
  readonly keys: number;
}

/** Milliseconds. Hashing reads the whole database. */
const deadline = 600_000;

/** Whether this version of etcd has HashKV. */
export const canHash = (version: string): boolean => compareVersions(version, "3.3.0") >= 0;

/** The number of keys at a revision that the member has reached. @throws EtcdError, also when the revision is compacted */
export async function countAt(member: Member, revision: bigint, deadlineMs = deadline): Promise<number> {
  const { kv } = await member.keys();
  const all = { rangeEnd: "\0", revision, countOnly: true, serializable: true };
  return Number((await kv.range("\0", all, { deadline: deadlineMs })).count);
}

/** @param hashing the hash, if it was asked for already @throws EtcdError, also when the revision is compacted */
export async function fingerprintAt(
  member: Member,
  revision: bigint,
  hashing: Promise<KvHash> = currentHash(member, revision),
): Promise<Fingerprint> {
  const [{ hash, compactRevision }, keys] = await Promise.all([hashing, countAt(member, revision)]);
  return { revision, compactRevision: compactRevision < 0n ? 0n : compactRevision, hashKv: hash, keys };
}

/** For the revision of its last compaction, etcd 3.5 and later returns the hash that it had before that compaction. */
export async function currentHash(member: Member, revision: bigint): Promise<KvHash> {
  const hash = await hashAt(member, revision, deadline);
  if (revision <= 1n || hash.compactRevision === revision || !(await member.isCompacted(revision, deadline)))
    return hash;
  const newest = await member.hashKv(0n, deadline);
  return (await member.status(deadline)).revision === revision ? newest : hash;
}

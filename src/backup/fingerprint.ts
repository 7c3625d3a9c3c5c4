/** What a source and its restored copy must agree on. */
import type { Member } from "../etcd/cluster.js";
import { hashAt } from "../etcd/hash-at.js";

export interface Fingerprint {
  readonly revision: bigint;
  /** Hashes are comparable only between databases that are compacted to the same revision; 0n: never compacted. */
  readonly compactRevision: bigint;
  readonly hashKv: number;
  readonly keys: number;
}

/** Milliseconds. Hashing reads the whole database. */
const deadline = 600_000;

/** @throws EtcdError, also when the revision is compacted */
export async function fingerprintAt(member: Member, revision: bigint): Promise<Fingerprint> {
  const hashing = hashAt(member, revision, deadline);
  const all = { rangeEnd: "\0", revision, countOnly: true, serializable: true };
  const counting = member.keys().then(({ kv }) => kv.range("\0", all, { deadline }));
  const [{ hash, compactRevision }, { count }] = await Promise.all([hashing, counting]);
  return { revision, compactRevision: compactRevision < 0n ? 0n : compactRevision, hashKv: hash, keys: Number(count) };
}

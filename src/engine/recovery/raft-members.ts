/**
 * The members that Raft has: those of the newest snapshot, with the changes in the log after it. The database's bucket
 * `members` is only a last resort. Before 3.5.20 it keeps a promoted learner as a learner, and after a restore with
 * etcd 3.4 it keeps the members of the earlier cluster.
 */
import type { ListedMember } from "../../adapters/etcd/cluster.ts";
import { afterChanges } from "../../adapters/etcd/wal/member-changes.ts";
import type { RaftLog } from "../../adapters/etcd/wal/raft-log.ts";
import type { RaftSnapshot } from "../../adapters/etcd/wal/raft-snapshot.ts";
import { membershipIn, parseV2Store } from "../../adapters/etcd/wal/v2-store.ts";

/** @param stored the bucket `members` @returns the members after the entry `upTo`, or after the snapshot if that is later */
export function raftMembers(
  snapshot: RaftSnapshot | undefined,
  log: RaftLog,
  stored: readonly ListedMember[],
  upTo: bigint,
): readonly ListedMember[] {
  const after = snapshot?.index ?? 0n;
  const hasAllChanges = log.firstIndex <= after + 1n && log.lastIndex >= upTo;
  if (!hasAllChanges && stored.length > 0 && upTo > after) return stored;
  const changes = log.changes.filter(({ index }) => index > after && index <= upTo);
  return afterChanges(snapshot === undefined ? [] : membersAt(snapshot, stored), changes);
}

function membersAt({ voters, learners, v2Store }: RaftSnapshot, stored: readonly ListedMember[]): ListedMember[] {
  const described = [...describedIn(v2Store), ...stored];
  return [...voters, ...learners].map((id) => ({
    name: "",
    peerUrls: [],
    clientUrls: [],
    ...described.find((member) => member.id === id),
    id,
    isLearner: learners.includes(id),
  }));
}

/** A store that cannot be read describes nobody. The IDs and roles are beside it in the snapshot. */
function describedIn(v2Store: Uint8Array): readonly ListedMember[] {
  try {
    return membershipIn(parseV2Store(v2Store)).members;
  } catch (error) {
    if (error instanceof SyntaxError) return [];
    throw error;
  }
}

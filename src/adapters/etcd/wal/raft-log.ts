/** What a member's write-ahead log says about its Raft state. */
import type { EntryTrail } from "./entry-trail.ts";

export interface LogPosition {
  readonly term: bigint;
  readonly index: bigint;
}

export interface LogEntry extends LogPosition {
  /** The entry changes the member list, and is no request of a client. */
  readonly isChange: boolean;
  readonly data: Uint8Array;
}

/** A place between two records, and the checksum of the log up to there. */
export interface LogPlace {
  readonly segment: string;
  readonly offset: number;
  readonly crc: number;
}

export interface RaftLog {
  /** The newest term that the member has heard of. */
  term: bigint;
  /** From here to `lastIndex`, no entry is missing. */
  firstIndex: bigint;
  lastTerm: bigint;
  lastIndex: bigint;
  /** The last request for keys of the v2 API; 0n when there is none. */
  lastV2Index: bigint;
  /** etcd does not sync a new commit index, so after a crash this one may be lower than the applied index. */
  commit: bigint;
  /** Index of the newest Raft snapshot, before which etcd replays nothing. */
  snapshotIndex: bigint;
  /** All committed snapshots that it records, oldest first. */
  snapshots: LogPosition[];
  /** Index of the last snapshot that came from a leader, with a copy of its database; 0n when it records none. */
  receivedIndex: bigint;
  trail: EntryTrail;
  /** The entries after `commit`. */
  tail: LogEntry[];
  /** All changes of the member list. */
  changes: LogEntry[];
  /** Where the last valid record ends. */
  end: LogPlace;
  /** Where the record of the last entry begins. */
  lastEntryAt?: LogPlace;
  /** There are older segments, which were not read. */
  hasUnreadStart?: true;
  /** torn: only the last write is incomplete, and etcd discards it at its start. unknown: no damage, but a newer format. */
  damage?: { readonly torn: boolean; readonly unknown?: true; readonly what: string };
}

/** Values of raftpb.ConfChangeType. */
export const changeType = { addVoter: 0n, remove: 1n, update: 2n, addLearner: 3n } as const;

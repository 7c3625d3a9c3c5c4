/** What is known of one member's data: its database, its write-ahead log (WAL), and the names of its snapshots. */
import type { KvHash, ListedMember } from "../../adapters/etcd/cluster.ts";
import type { LogPosition, RaftLog } from "../../adapters/etcd/wal/raft-log.ts";
import { isWrite } from "../../adapters/etcd/wal/requests.ts";

/** What is absent was not read. */
export interface Copy {
  readonly name: string;
  /** undefined when neither its log nor its API shows it. */
  readonly id: string | undefined;
  readonly clusterId?: string | undefined;
  readonly log?: RaftLog | undefined;
  /** The WAL of a running member. It shows the member's history, but not where that ends or whether it is sound. */
  readonly liveLog?: RaftLog | undefined;
  readonly store?: Store | undefined;
  /** Its newest sound `.snap` file. */
  readonly snapshot?: LogPosition | undefined;
  /** The last entry that the name of a file in `member/snap` has. */
  readonly namedIndex?: bigint | undefined;
  readonly damage?: Damage | undefined;
  /** IDs of the members that its files list. */
  readonly knownIds?: readonly string[] | undefined;
  /** The cluster lists a member at its address. That counts only where its files have no ID. */
  readonly isListed?: boolean | undefined;
  /** By the records, it was a member until the cluster removed it. */
  readonly isFormer?: boolean | undefined;
  /** It leads a cluster now. */
  readonly leads?: boolean | undefined;
  /** The copies with another hash at the last revision that both have. */
  readonly differsFrom?: readonly string[] | undefined;
  /** Another process with the same IDs has a quorum of its own. */
  readonly isTwin?: boolean | undefined;
  /** Its database has applied its own removal, which only the cluster that it followed can have sent. */
  readonly hasLeft?: boolean | undefined;
  /** A recovery or a forced start has parted it from the kept data, which has gone on from at least this revision. */
  readonly leftAt?: bigint | undefined;
}

/** The state of a member's database. */
export interface Store {
  readonly source: "api" | "disk";
  readonly consistentIndex: bigint;
  /** The highest index that is known to be committed. */
  readonly commit: bigint;
  /** Term of the last applied entry, where the file has it. */
  readonly term?: bigint | undefined;
  readonly revision: bigint;
  /** At `revision`; undefined when etcd gives none, and for a large file. */
  readonly hash: KvHash | undefined;
  /** Raft's members at `consistentIndex`. */
  readonly members: readonly ListedMember[];
  /** Its last changes of keys, oldest first; absent when its file was not read. */
  readonly recent?: readonly StoredWrite[];
}

export interface StoredWrite {
  readonly revision: bigint;
  readonly deleted: boolean;
  readonly key: string;
}

export const damages = {
  "lost-disk": "has lost its data",
  "torn-wal": "has a torn write-ahead log",
  "damaged-wal": "has a damaged write-ahead log",
  "truncated-database": "has a truncated database",
  "damaged-database": "has a damaged database",
  "lost-snapshot": "has lost its Raft snapshot",
  "unknown-format": "has data in an unknown format",
  "differing-data": "has other data than the majority",
  suspected: "is suspected by etcd",
  "stuck-learner": "is a stuck learner",
  "never-started": "was added as a voter, and has never started",
  "founded-anew": "has lost its data, and bootstrapped an empty cluster",
  misplaced: "has another member's data",
  forked: "has another history",
  removed: "was removed from the cluster",
} as const;

export interface Damage {
  readonly kind: keyof typeof damages;
  readonly detail: string;
}

/** Its entries and revisions cannot be compared with those of the cluster. */
export const isOfOtherHistory = ({ damage }: Copy): boolean => damage?.kind === "removed" || damage?.kind === "forked";

export type Usable<Some extends Copy = Copy> = Some & {
  readonly id: string;
  readonly log: RaftLog;
  readonly store: Store;
};

/** etcd can start on this data. It discards a torn last write, but needs all entries that it has applied. */
export const isUsable = <Some extends Copy>(one: Some): one is Usable<Some> =>
  one.id !== undefined &&
  one.log !== undefined &&
  one.store !== undefined &&
  (one.damage?.kind ?? "torn-wal") === "torn-wal" &&
  one.store.consistentIndex <= one.log.lastIndex;

const notToBeUsed = new Set<Damage["kind"] | undefined>(["differing-data", "forked", "removed", "unknown-format"]);

/** A cluster can continue from this data, although etcd may not start on it as it is. */
export const isCandidate = ({ damage, store, log }: Copy): boolean =>
  !notToBeUsed.has(damage?.kind) && (store !== undefined || (log !== undefined && beginsWithCluster(log)));

/** A restore begins the log anew, with a snapshot in term 1: the restored keys are only in the database. */
export const beginsWithRestore = ({ snapshots }: RaftLog): boolean => snapshots.some(({ term }) => term === 1n);

/** A database can be made from this log alone. */
export const beginsWithCluster = (log: RaftLog): boolean =>
  log.firstIndex === 1n && log.commit > 0n && !beginsWithRestore(log);

export const hasSegment = ({ end, lastIndex }: RaftLog): boolean => end.segment !== "" || lastIndex > 0n;

/** Its WAL was read to its end, and no other file shows a later entry. A torn write was never acknowledged. */
export function isReadToEnd({ log, store, namedIndex = 0n }: Copy): boolean {
  if (log === undefined || !hasSegment(log) || log.damage?.torn === false) return false;
  return namedIndex <= log.lastIndex && (store?.consistentIndex ?? 0n) <= log.lastIndex;
}

/** Without its database, a WAL that was cut cannot be told from one with a torn write. */
export const hasEveryWrite = (one: Copy): boolean =>
  one.log !== undefined && one.log.damage === undefined && beginsWithCluster(one.log) && isReadToEnd(one);

/** etcd has made its files in an empty directory, and has stored nothing in them. */
export const isBlank = ({ log, store, namedIndex = 0n }: Copy): boolean =>
  store?.consistentIndex === 0n && store.revision <= 1n && log?.lastIndex === 0n && !log.damage && namedIndex === 0n;

/** A WAL rules out every write only if it begins with the cluster, and each of its entries was looked at. */
export function mayHaveWrites(log: RaftLog): boolean {
  const { recent } = log.trail;
  const isWhole = log.damage?.torn !== false && !beginsWithRestore(log) && BigInt(recent.length) >= log.lastIndex;
  return !isWhole || recent.some(isWrite);
}

/** It runs, and no key was ever written to it. It may still have users or leases. */
export const hasNoKeys = ({ store }: Copy): boolean => store?.source === "api" && store.revision <= 1n;

/** It lists no member but itself. */
export const isAlone = ({ id, store }: Copy): boolean => store?.members.length === 1 && store.members[0]?.id === id;

export const describeDamage = (name: string, { kind, detail }: Damage): string => `${name} ${damages[kind]}: ${detail}`;

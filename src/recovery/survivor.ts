/** What is left of one member. */
import type { KvHash, ListedMember } from "../etcd/cluster.js";
import type { RaftLog } from "../etcd/wal/raft-log.js";

export interface Survivor {
  readonly name: string;
  /** undefined when neither its log nor its API shows it. */
  readonly id: string | undefined;
  readonly log?: RaftLog | undefined;
  readonly store?: Store | undefined;
  /** Its log grew while it was read, so it has a leader. */
  readonly writing?: true;
  readonly damage?: Damage | undefined;
}

/** The state of a member's database. */
export interface Store {
  readonly source: "api" | "disk";
  readonly consistentIndex: bigint;
  /** The highest index that is known to be committed. */
  readonly commit: bigint;
  readonly revision: bigint;
  /** At `revision`; undefined when etcd gives none. */
  readonly hash: KvHash | undefined;
  readonly members: readonly ListedMember[];
}

/** A store that can hash earlier revisions, for comparisons. */
export type OpenStore = Store & { readonly hashAt: (revision: bigint) => Promise<KvHash | undefined> };

export const damages = {
  "lost-disk": "has lost its data",
  "torn-wal": "has a torn write-ahead log",
  "damaged-wal": "has a damaged write-ahead log",
  "truncated-database": "has a truncated database",
  "damaged-database": "has a damaged database",
  "differing-data": "has other data than the majority",
  "stuck-learner": "is a stuck learner",
  removed: "was removed from the cluster",
} as const;

export interface Damage {
  readonly kind: keyof typeof damages;
  readonly detail: string;
}

export type Usable = Survivor & { readonly id: string; readonly log: RaftLog; readonly store: Store };

/** etcd can start on this data. It discards a torn last write, but needs all entries that it has applied. */
export const isUsable = (one: Survivor): one is Usable =>
  one.id !== undefined &&
  one.log !== undefined &&
  one.store !== undefined &&
  (one.damage?.kind ?? "torn-wal") === "torn-wal" &&
  one.store.consistentIndex <= one.log.lastIndex;

export const describeDamage = (name: string, { kind, detail }: Damage): string => `${name} ${damages[kind]}: ${detail}`;

/** Before the first compaction, etcd reports -1 as the compact revision. */
export const hashText = ({ hash, compactRevision }: KvHash): string =>
  `${hash}/${compactRevision < 0n ? 0n : compactRevision}`;

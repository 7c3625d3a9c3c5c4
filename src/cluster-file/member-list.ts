/** What one source says about who the members of a cluster are. Plain JSON, and types only. */

export interface MemberList {
  /**
   * answer: a running member's. data: from a member's files. record: of the last repair or rehearsal. settings: an
   * owner's `initial-cluster`. log: Raft's configuration in a log. mentions: the peers that logs happen to name.
   */
  readonly source: "answer" | "data" | "cluster-file" | "backup" | "record" | "log" | "mentions" | "settings";
  /** The member that has given it, or the backup. */
  readonly of?: string | undefined;
  readonly members: readonly MemberEntry[];
  /** What follows describes the data that has this list. An absent value is unknown. */
  readonly clusterId?: string | undefined;
  readonly index?: number | undefined;
  readonly term?: number | undefined;
  readonly revision?: number | undefined;
  /** Whether a key was ever written. A WAL shows this without the revision. */
  readonly hasKeys?: boolean | undefined;
  /** Its WAL shows that it has not begun empty. */
  readonly isRestored?: boolean | undefined;
  /** Only an answer has these two. The second is absent while the member knows no leader. */
  readonly memberId?: string | undefined;
  readonly leaderId?: string | undefined;
}

export interface MemberEntry {
  /** Lower-case hex. Settings and records have none. */
  readonly id?: string | undefined;
  /** "" for a member that has never started, and where the source has no names. */
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls?: readonly string[] | undefined;
  readonly isLearner?: boolean | undefined;
}

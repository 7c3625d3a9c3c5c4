/** What a member's data folder shows. Types only. */

export interface DataEvidence {
  readonly path: string;
  /** member: it has a log or a database. */
  readonly content: "absent" | "empty" | "member" | "foreign" | "unreadable";
  readonly databaseBytes?: number | undefined;
  /** Other processes than the member's own that have the database open. */
  readonly holders?: readonly number[] | undefined;
  /** The process that has the lock of the database. It may be the member's own. */
  readonly lockedBy?: number | undefined;
  /** Absent when the files were not read, or changed meanwhile. */
  readonly files?: FilesEvidence | undefined;
}

/** The log, the Raft snapshots and the database, read as etcd does at its start. */
export interface FilesEvidence {
  /** The first that keeps etcd from starting. */
  readonly damage?: DamageEvidence | undefined;
  /** Absent when the database cannot be read. */
  readonly database?: DatabaseEvidence | undefined;
  /** The last entry of the log that can be read, and the last one that it knows to be committed. */
  readonly lastIndex: number;
  readonly commitIndex: number;
  /** The log has every write since the cluster began, so the database can be made anew from it. */
  readonly hasEveryWrite: boolean;
  /** false: neither the database nor the WAL has a write. Absent in bundles of earlier releases. */
  readonly hasKeys?: boolean | undefined;
  /** Both are absent in bundles of earlier releases. */
  readonly wal?: WalEvidence | undefined;
  /** The last entry that the name of a snapshot has. */
  readonly namedIndex?: number | undefined;
  /** The voters that it knows, itself included. */
  readonly voters: readonly { readonly id: string; readonly name: string; readonly peerUrls: readonly string[] }[];
  readonly hasV2Content: boolean;
  /** Its own ID is among those of the removed members. */
  readonly isRemoved: boolean;
}

export interface WalEvidence {
  readonly firstIndex: number;
  readonly lastTerm: number;
  /** A database can be made from it alone, up to its last entry. */
  readonly beginsWithCluster: boolean;
  /** torn: its last record is incomplete, as after a crash or when the file was cut. */
  readonly end: "whole" | "torn" | "damaged";
}

export interface DamageEvidence {
  /** log: also a Raft snapshot. old-database: it is sound or missing, and lacks entries that the log no longer has. */
  readonly part: "log" | "no-log" | "database" | "old-database" | "unknown-format";
  readonly detail: string;
}

export interface DatabaseEvidence {
  readonly revision: number;
  readonly appliedIndex: number;
  /** Such as "3.5.0". */
  readonly clusterVersion?: string | undefined;
  readonly alarms: readonly { readonly memberId: string; readonly kind: string }[];
}

/** The disk of a member, as `status` and the page show it. Types only, so that browser code can use them. */

/**
 * low: etcd works, but a defragmentation or a repair may not fit. full: there is no room for the next file of the WAL,
 * so etcd is about to crash.
 */
export type DiskState = "enough" | "low" | "full" | "read-only";

export interface MemberDisk {
  /** "wal" only where the write-ahead log is on another disk than the data. */
  readonly holds: "data" | "wal";
  /** Where it is mounted on the member's host. */
  readonly mount: string;
  /** 0 also when no inode is free. */
  readonly freeBytes: number;
  /** With less than this, the state is not "enough". */
  readonly wantedBytes: number;
  readonly state: DiskState;
}

/** By the member's name. A member whose disks were not read has no entry. */
export type DisksByMember = Readonly<Record<string, readonly MemberDisk[] | undefined>>;

/** A thread of the member's etcd has waited for it for 3 s. */
export interface HungDisk {
  /** As by `fsfreeze`, which programs for snapshots use. */
  readonly isFrozen: boolean;
  readonly file?: string | undefined;
  /** Absent where the file is not known, or is neither the WAL nor the database. */
  readonly mount?: string | undefined;
}

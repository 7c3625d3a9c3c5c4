import type { Backup } from "../backup/backup.ts";
import type { ErrorCode } from "../../base/errors/errors.ts";

/** What a writer reports, as plain JSON. Revisions are decimal. */
export type ArchiveEvent =
  /** It watches the changes after `revision`, and adds them to this backup's chain. */
  | { readonly type: "archive-following"; readonly backup: string; readonly revision: string; readonly epoch: number }
  /** It takes a backup, since it can continue none. */
  | { readonly type: "archive-snapshot"; readonly why: string }
  /** It is so many revisions behind that it reads them from a snapshot. */
  | { readonly type: "archive-catching-up"; readonly revisions: number }
  | {
      readonly type: "archive-segment";
      readonly first: string;
      readonly last: string;
      readonly vaults: readonly string[];
    }
  /** After each interval. Every write that is older than `lagMs` is in a vault. */
  | { readonly type: "archive-lag"; readonly revision: string; readonly lagRevisions: number; readonly lagMs: number }
  /** It continues, or tries again. */
  | {
      readonly type: "archive-problem";
      readonly code: ErrorCode;
      readonly message: string;
      readonly where: string | undefined;
    };

/** The end of a replay. */
export interface Reached {
  readonly revision: bigint;
  /** See `Found`. */
  readonly nextSeenAt?: string;
  readonly backup: Backup;
  /** The cluster that was named has another ID than the backup, and is not known to be its successor. */
  readonly isOfOtherCluster?: true;
  /** When the revision was received or backed up, in ISO 8601. */
  readonly seenAt: string;
  /** Number of revisions that came from segments. */
  readonly replayed: number;
}

/** The revisions that one backup and its segments lead to. */
export interface ChainRow {
  readonly backup: string;
  readonly first: string;
  readonly last: string;
  /** When `last` was received or backed up, in ISO 8601; undefined when its segment cannot be read. */
  readonly lastAt: string | undefined;
  readonly segments: number;
  readonly bytes: number;
}

/** What a merge has done to one chain in one vault. */
export interface MergeRow {
  readonly vault: string;
  readonly backup: string;
  /** Number of segments that were read, and of the merged segments that they became. */
  readonly read: number;
  readonly written: number;
  /** Number of replaced objects that were removed, also those of earlier merges. */
  readonly removed: number;
  /** Why replaced objects are still there. */
  readonly keptFor: string | undefined;
}

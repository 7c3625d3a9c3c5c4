/** What a copy of a member's data shows about an upgrade. Types only. */
import type { ListedMember } from "../../adapters/etcd/cluster.ts";
import type { V2Content } from "../../adapters/etcd/wal/v2-content.ts";

export interface StoredDatabase {
  readonly members: readonly ListedMember[];
  readonly removed: readonly string[];
  /** Such as "3.5.0". */
  readonly clusterVersion: string | undefined;
  readonly revision: bigint;
  readonly isAuthEnabled: boolean;
}

/** The newest Raft snapshot, and the entries after it, which etcd replays at its start. */
export interface StoredLog {
  readonly v2: V2Content;
  /** Also reads with `quorum=true`, and the expiry of keys. */
  readonly v2Requests: number;
  /** Entries in which 3.5 or older has recorded a member's attributes or the cluster's version. */
  readonly oldEntries: number;
}

export type TrialOutcome =
  /** `memberIds`: those that the new version has after its start. */
  | { readonly kind: "started"; readonly memberIds: readonly string[] }
  | { readonly kind: "failed"; readonly reason: string }
  | { readonly kind: "left-out"; readonly reason: string };

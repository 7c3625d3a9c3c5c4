/** What is left of one member: its copy of the data, and what a recovery needs to continue from it. */
import type { KvHash } from "../../adapters/etcd/cluster.ts";
import type { RaftLog } from "../../adapters/etcd/wal/raft-log.ts";
import type { DataIdentity } from "../../data/lineage/identity.ts";
import type { Mending } from "../../data/salvage/mending.ts";
import { isCandidate, type Copy, type Store } from "../copies/copy.ts";

export interface Survivor extends Copy {
  /** Name of the file in `member/snap` that has the store. */
  readonly database?: string | undefined;
  /** Its store is that of a mended copy of the database. */
  readonly mending?: Mending | undefined;
  /** Only the outline of its database was read, so the pages with keys may be damaged. */
  readonly isUnchecked?: true | undefined;
  /** Its log grew while it was read, so it has a leader. */
  readonly writing?: true;
}

/** A store that can hash earlier revisions, for comparisons. */
export type OpenStore = Store & {
  readonly hashAt: (revision: bigint) => Promise<KvHash | undefined>;
  /** Only for a file, which it searches. */
  readonly kubeSystem?: () => DataIdentity["kubeSystem"];
};

export type OpenSurvivor = Survivor & { readonly store?: OpenStore | undefined };

/** A member from whose files a cluster can continue. */
export type Salvageable = Survivor & { readonly id: string; readonly log: RaftLog };

export const isSalvageable = (one: Survivor): one is Salvageable =>
  one.id !== undefined && one.log !== undefined && isCandidate(one);

/** Before the first compaction, etcd reports -1 as the compact revision. */
export const hashText = ({ hash, compactRevision }: KvHash): string =>
  `${hash}/${compactRevision < 0n ? 0n : compactRevision}`;

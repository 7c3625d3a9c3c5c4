/** The result of a restore to folders. Types only. */
import type { ListedMember } from "../../../adapters/etcd/cluster.ts";
import type { Coordination } from "../../../data/coordination/coordination.ts";

export interface RestoredFolders {
  /** In words: "the snapshot a.db". */
  readonly source: string;
  /** Later writes that the backup locations should have given, and why they could not. */
  readonly missing?: string;
  readonly token: string;
  readonly clusterId: string;
  /** Of the source, and the one at which the new cluster continues. */
  readonly revision: bigint;
  readonly bumpedTo: bigint;
  /** The cluster's version in the source, such as "3.5.0", if it has one. */
  readonly clusterVersion: string | undefined;
  /** The number of v2 keys, which etcd serves only with `--enable-v2`. */
  readonly v2Keys: number;
  /** What has become of leaders, locks and leases. */
  readonly coordination?: Coordination;
  readonly members: readonly (Pick<ListedMember, "name" | "id" | "peerUrls"> & { readonly folder: string })[];
}

/** What is lost when a snapshot takes the place of all copies. Clients write until the members stop. */
import { hasNoKeys, type Copy } from "./copy.ts";

/** A file that is no backup does not tell its cluster. */
export interface Snapshot {
  readonly clusterId: string | undefined;
  readonly revision: bigint;
}

export type Reverting =
  /** No copy could be read. */
  | { readonly loss: "unknown" }
  /** No copy has a key so far. */
  | { readonly loss: "nothing" }
  /** later: the snapshot is an earlier state of the copies. uncompared: any of their keys may be lost. */
  | { readonly loss: "later" | "uncompared"; readonly revision: bigint };

/** @param ranking the most advanced first */
export function revertingTo(snapshot: Snapshot, ranking: readonly Copy[]): Reverting {
  const written = ranking.filter((one) => !hasNoKeys(one));
  if (ranking.length > 0 && written.length === 0) return { loss: "nothing" };
  const revision = written[0]?.store?.revision;
  if (revision === undefined) return { loss: "unknown" };
  const isSameCluster = written.every(({ clusterId }) => clusterId !== undefined && clusterId === snapshot.clusterId);
  return { loss: isSameCluster && revision >= snapshot.revision ? "later" : "uncompared", revision };
}

export function describeLoss(reverting: Reverting = { loss: "unknown" }): string {
  switch (reverting.loss) {
    case "unknown":
      return "every later write, since the present data is replaced as a whole";
    case "nothing":
      return "nothing at present, because the cluster has no keys";
    case "later":
      return `every later write; the cluster is at revision ${reverting.revision}`;
    case "uncompared":
      return `every key and value that the restored data lacks, since it may not be an earlier state of this cluster, which is at revision ${reverting.revision}`;
  }
}

/** A snapshot before a repair. It is no backup: a restore must never choose the state of a fault by itself. */
import { EtcdError, type Cluster } from "../../adapters/etcd/cluster.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Transfer } from "../../data/backup/fetch.ts";
import { watchedSnapshot } from "../../data/backup/watched-snapshot.ts";
import type { StatusEvidence } from "../../engine/diagnosis/evidence/api-evidence.ts";
import type { ClusterEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.ts";

export type Copy =
  | { readonly type: "copy-saved"; readonly member: string; readonly path: string }
  | { readonly type: "copy-failed"; readonly member: string; readonly why: string };

export interface CopyOrder extends Transfer {
  /** Members whose data is the fault. */
  readonly avoid: readonly string[];
  /** @returns the path */
  save(stream: AsyncIterable<Uint8Array>): Promise<string>;
}

/** A member that stalls must not keep the repair from beginning. */
/** @returns undefined when no member that answers has a key. A failure is a result: the plans keep old data anyway */
export async function copyBeforeRepair(
  evidence: ClusterEvidence,
  cluster: Cluster,
  order: CopyOrder,
): Promise<Copy | undefined> {
  const source = bestSource(evidence, order.avoid);
  if (source === undefined) return undefined;
  const { member, status } = source;
  try {
    return { type: "copy-saved", member, path: await order.save(watched(cluster, status, order)) };
  } catch (error) {
    if (!(error instanceof EtcdError || error instanceof QuorateError)) throw error;
    return { type: "copy-failed", member, why: error.message };
  }
}

interface Source {
  readonly member: string;
  readonly status: StatusEvidence;
}

/** A learner gives no snapshot. */
function bestSource({ members }: ClusterEvidence, avoid: readonly string[]): Source | undefined {
  const sources = members.flatMap(({ name, api }): Source[] =>
    api?.state === "serving" && !api.isLearner && api.revision > 1 ? [{ member: name, status: api }] : [],
  );
  const rankOf = ({ member, status }: Source): number =>
    (avoid.includes(member) ? 2 : 0) + (status.leaderId === undefined ? 1 : 0);
  return sources.toSorted((a, b) => rankOf(a) - rankOf(b) || b.status.revision - a.status.revision)[0];
}

function watched(cluster: Cluster, status: StatusEvidence, { signal, progress }: Transfer): AsyncGenerator<Uint8Array> {
  const onBytes = (bytes: number): void => progress?.(bytes, status.databaseBytes, "snapshot");
  return watchedSnapshot(cluster.member(status.url), { signal, onBytes });
}

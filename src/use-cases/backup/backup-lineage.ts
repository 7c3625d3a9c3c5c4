/** Whether a new backup continues the last one, and what its manifest records of that. */
import type { Ledger } from "../../adapters/records/ledger.js";
import type { Destination } from "../../data/backup/destination.js";
import { liveIdentity } from "../../data/backup/live-lineage.js";
import type { Manifest } from "../../data/backup/manifest.js";
import type { Source } from "../../data/backup/source.js";
import { identityInManifest } from "../../data/backup/succession.js";
import { compareLineage, reasonText, type Reason } from "../../data/lineage/compare.js";
import { storedEvidence } from "../../data/lineage/identity.js";

/** Where quorate's own restores and recoveries are recorded. Without a cluster file, nothing is. */
export interface Records {
  readonly ledger?: Partial<Ledger> | undefined;
}

export interface Succession extends Pick<Destination, "last" | "follows" | "breaks"> {
  readonly records: Records;
  readonly source: Source;
  /** The operator has accepted a break. */
  readonly acceptBreak: boolean;
}

/** Half of the revisions that a restore skips at the least, unless the operator chooses the number. */
const skippedByRestore = 500_000_000n;

/** @returns `stale` says why the backup does not count; `lineage.breaksFrom` is set with it */
export async function lineageOfBackup(succession: Succession): Promise<Pick<Manifest, "lineage" | "stale">> {
  const { source, last, follows, breaks, acceptBreak } = succession;
  const present = await liveIdentity(source, last?.manifest);
  const stored = storedEvidence(present);
  if (last === undefined) return { lineage: stored };
  const { reason } = compareLineage(identityInManifest(last.manifest), present);
  const accepted = { lineage: { ...stored, after: last.name, accepts: follows } };
  if (reason === undefined) {
    const { after, accepts } = last.manifest.lineage ?? {};
    return acceptBreak && breaks.length > 0 ? accepted : { lineage: { ...stored, after, accepts } };
  }
  if (acceptBreak || (await wasOrdered(succession, last.manifest, reason))) return accepted;
  return {
    lineage: { ...stored, breaksFrom: last.name },
    stale: `the cluster's data does not continue backup ${last.name}: ${reasonText(reason)}`,
  };
}

/** Whether a recovery, a restore or its undoing has made the break. Only the last two change the cluster's ID. */
async function wasOrdered({ records, source }: Succession, last: Manifest, reason: Reason): Promise<boolean> {
  if (reason.kind === "recovered") return true;
  const { clusterId, revision, raftIndex } = source.status;
  if (clusterId === last.clusterId) return false;
  // This shows a restore to a machine that has no record of it.
  if (revision - raftIndex > skippedByRestore) return true;
  const formed = await records.ledger?.formed?.();
  if (formed?.clusterId !== clusterId) return false;
  const isRestored = formed.bumpedTo !== undefined && formed.recovery === undefined;
  const isUndone = reason.kind === "cluster-id" && formed.at < last.takenAt;
  return isRestored || isUndone;
}

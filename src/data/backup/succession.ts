/** What two manifests show of each other: whether one backup knew the other, and whether its data goes on from it. Pure. */
import { compareLineage, type Lineage } from "../lineage/compare.ts";
import { evidenceIn, type DataIdentity } from "../lineage/identity.ts";
import type { Backup } from "./backup.ts";
import type { Manifest, SeriesNumbers } from "./manifest.ts";
import { numberOf } from "./names.ts";

/** What the order and the histories need of a backup. */
export type Described = Pick<Backup, "name" | "manifest" | "signedBy">;

/**
 * Numbers are comparable only within a series, whose writers have each seen the backup before. A release that names
 * no series began again at 1 with each new signing key.
 */
export const seriesOf = ({ manifest, signedBy }: Described): string => manifest.series ?? signedBy ?? "";

export const isAmong = (numbers: SeriesNumbers | undefined, backup: Described): boolean =>
  numberOf(backup.name) <= (numbers?.[seriesOf(backup)] ?? 0);

/** Whether the writer of one backup is known to have seen another one, of another series. */
export function hasSeen({ manifest }: Described, other: Described): boolean {
  const { after, breaksFrom } = manifest.lineage ?? {};
  return isAmong(manifest.follows, other) || after === other.name || breaksFrom === other.name;
}

export function identityInManifest(manifest: Manifest): DataIdentity {
  const { source, version } = manifest;
  const hash = { value: source.hashKv, compactRevision: BigInt(manifest.compactRevision), version };
  return {
    clusterId: manifest.clusterId,
    revision: BigInt(manifest.revision),
    raftTerm: BigInt(manifest.raftTerm),
    raftIndex: BigInt(manifest.raftIndex),
    checkpoint: { revision: BigInt(source.revision), keys: source.keys, hash: source.unhashed ? undefined : hash },
    ...evidenceIn(manifest.lineage),
  };
}

/** How the data of one backup stands to that of an earlier one. */
export function compareBackups(earlier: Described, later: Described): Lineage {
  const reference = identityInManifest(earlier.manifest);
  const data = identityInManifest(later.manifest);
  // Keys are sampled before the snapshot, so writers that run at once may have sampled in the other order.
  const isCrossed = (data.sample?.revision ?? 0n) < (reference.sample?.revision ?? 0n);
  const samples = isCrossed ? [data.sample, reference.sample] : [reference.sample, data.sample];
  // The hash at the very revision of a compaction changes with the next write.
  const isHashFinal = later.manifest.source.revision !== later.manifest.compactRevision;
  return compareLineage(
    { ...reference, sample: samples[0] },
    {
      ...data,
      ...tellingPosition(earlier, later),
      sample: samples[1],
      checkpoint: isHashFinal ? data.checkpoint : undefined,
    },
  );
}

/** Leaves out those of Raft's numbers in the later backup that can fall without a break. */
function tellingPosition(earlier: Described, later: Described): Pick<DataIdentity, "raftTerm" | "raftIndex"> {
  const { manifest } = later;
  // Its writer had the live cluster, whose hash outweighs these numbers when only a write-ahead log was lost.
  const wasCompared =
    earlier.signedBy === later.signedBy &&
    seriesOf(earlier) === seriesOf(later) &&
    manifest.lineage !== undefined &&
    manifest.lineage.after === earlier.manifest.lineage?.after;
  const raftTerm = BigInt(manifest.raftTerm);
  // Entries that make no revision reach the databases of two members at different times.
  const isIdle = manifest.revision === earlier.manifest.revision;
  return {
    raftTerm: wasCompared && raftTerm < BigInt(earlier.manifest.raftTerm) ? undefined : raftTerm,
    raftIndex: wasCompared || isIdle ? undefined : BigInt(manifest.raftIndex),
  };
}

/** Whether one backup is shown to have the data of another, and later writes. */
export const isAheadOf = (one: Described, other: Described): boolean =>
  BigInt(one.manifest.revision) > BigInt(other.manifest.revision) &&
  compareBackups(other, one).relation === "continues";

/** The one comparison of two identities. Backups, starts and repairs only collect the identities. Pure. */
import type { Anchor, Checkpoint, DataIdentity, KeySample } from "./identity.ts";

/**
 * How some data stands to a reference. continues: it has the reference's history. behind: it ends earlier. forked:
 * each may have writes that the other lacks. unrelated: it is that of another cluster or member.
 */
export type Lineage =
  | { readonly relation: "continues" | "unknown"; readonly reason?: undefined }
  | { readonly relation: "behind" | "forked" | "unrelated"; readonly reason: Reason };

/** `expected` is of the reference, and `found` of the other data. */
export type Reason =
  | Difference<"cluster-id" | "member-id", string>
  | Difference<"kube-system", string | undefined>
  | Difference<"revision" | "raft-term" | "raft-index", bigint>
  /** quorate has recovered the cluster since the reference, or since the other data. */
  | { readonly kind: "recovered" | "before-recovery" }
  | { readonly kind: "other-keys"; readonly revision: bigint };

interface Difference<Kind, Value> {
  readonly kind: Kind;
  readonly expected: Value;
  readonly found: Value;
}

/**
 * A recovery skips this many Raft terms, since the lost members may have had later ones, and clients refuse an earlier
 * one. It is an election a second for three years, so the gap also shows a recovery to whoever has no record of it.
 */
export const skippedTerms = 100_000_000n;

export function compareLineage(reference: DataIdentity, data: DataIdentity): Lineage {
  // The same hash outweighs Raft's numbers, which begin again when only the write-ahead log is lost.
  const position = hasSameHash(reference, data) ? { revision: data.revision } : data;
  const broken = byOwner(reference, data) ?? byPosition(reference, position) ?? byKeys(reference, data);
  return broken ?? { relation: isConfirmed(reference, data) ? "continues" : "unknown" };
}

/** The same for data that a restore may have made, which gives it a new ID, and begins Raft's numbers again. */
export const compareRestored = (reference: DataIdentity, data: DataIdentity): Lineage =>
  compareLineage(reference, { ...data, clusterId: undefined, raftTerm: undefined, raftIndex: undefined });

/** Whether a recovery has left this data behind, and has gone on with the reference. */
export const isBeforeRecovery = (reference: DataIdentity, data: DataIdentity): boolean =>
  compareLineage(reference, data).reason?.kind === "before-recovery";

/** The clocks of two nodes may differ by this many milliseconds. */
const skewMs = 5_000;

/**
 * Whether data has writes from before its directory was made, so that it was restored or copied, and has not begun empty.
 * @param madeAt milliseconds since the epoch
 */
export function wasBroughtIn({ revision, raftIndex, kubeSystem }: DataIdentity, madeAt: number | undefined): boolean {
  // From an empty start, each Raft entry makes at most one revision. A restore begins the entries anew.
  if (revision !== undefined && raftIndex !== undefined && revision > raftIndex + 1n) return true;
  const createdAt = typeof kubeSystem === "object" ? kubeSystem.createdAt : undefined;
  return createdAt !== undefined && madeAt !== undefined && createdAt + skewMs < madeAt;
}

const differ = <Value>(one: Value | undefined, other: Value | undefined): boolean =>
  one !== undefined && other !== undefined && one !== other;

const uidOf = ({ kubeSystem }: DataIdentity): string | undefined =>
  typeof kubeSystem === "object" ? kubeSystem.uid : undefined;

const shareKubernetes = (one: DataIdentity, other: DataIdentity): boolean =>
  uidOf(one) !== undefined && uidOf(one) === uidOf(other);

function byOwner(reference: DataIdentity, data: DataIdentity): Lineage | undefined {
  if (uidOf(reference) !== undefined && data.kubeSystem !== undefined && !shareKubernetes(reference, data))
    return { relation: "unrelated", reason: { kind: "kube-system", expected: uidOf(reference), found: uidOf(data) } };
  if (differ(reference.clusterId, data.clusterId))
    return {
      // A restore gives the same keys another ID.
      relation: shareKubernetes(reference, data) ? "forked" : "unrelated",
      reason: { kind: "cluster-id", expected: reference.clusterId ?? "", found: data.clusterId ?? "" },
    };
  if (!differ(reference.memberId, data.memberId)) return undefined;
  return {
    relation: "unrelated",
    reason: { kind: "member-id", expected: reference.memberId ?? "", found: data.memberId ?? "" },
  };
}

/** Within one history, none of the three numbers ever falls. */
function byPosition(reference: DataIdentity, data: DataIdentity): Lineage | undefined {
  const positions = [
    { kind: "revision", expected: reference.revision, found: data.revision },
    { kind: "raft-term", expected: reference.raftTerm, found: data.raftTerm },
    { kind: "raft-index", expected: reference.raftIndex, found: data.raftIndex },
  ] as const;
  const known = positions.flatMap(({ kind, expected, found }) =>
    expected === undefined || found === undefined ? [] : [{ kind, expected, found }],
  );
  const term = known.find(({ kind }) => kind === "raft-term");
  const gap = term === undefined ? 0n : term.found - term.expected;
  if (2n * gap > skippedTerms) return { relation: "forked", reason: { kind: "recovered" } };
  if (-2n * gap > skippedTerms) return { relation: "forked", reason: { kind: "before-recovery" } };
  const fallen = known.find(({ expected, found }) => found < expected);
  if (fallen === undefined) return undefined;
  // A member that is cut off raises its term without any write.
  const hasMore = known.some(({ kind, expected, found }) => kind !== "raft-term" && found > expected);
  return { relation: hasMore ? "forked" : "behind", reason: fallen };
}

function byKeys({ checkpoint, sample }: DataIdentity, data: DataIdentity): Lineage | undefined {
  if (checkpoint !== undefined && isSameCheckpoint(checkpoint, data.checkpoint) === false)
    return { relation: "forked", reason: { kind: "other-keys", revision: checkpoint.revision } };
  if (sample !== undefined && data.sample !== undefined && contradicts(sample, data.sample))
    return { relation: "forked", reason: { kind: "other-keys", revision: sample.revision } };
  return undefined;
}

/** @returns undefined when nothing differs, and the hashes cannot be compared */
function isSameCheckpoint(one: Checkpoint, other: Checkpoint | undefined): boolean | undefined {
  if (one.revision !== other?.revision) return undefined;
  if (one.keys !== other.keys) return false;
  if (one.hash === undefined || other.hash === undefined) return undefined;
  // Even patches of one minor version hash a compacted database differently (etcd-io/etcd#18474).
  const isComparable =
    one.hash.version === other.hash.version && one.hash.compactRevision === other.hash.compactRevision;
  return isComparable ? one.hash.value === other.hash.value : undefined;
}

const hasSameHash = ({ checkpoint }: DataIdentity, data: DataIdentity): boolean =>
  checkpoint !== undefined && isSameCheckpoint(checkpoint, data.checkpoint) === true;

const anchorLike = ({ anchors }: KeySample, { digest }: Anchor): Anchor | undefined =>
  anchors.find((anchor) => anchor.digest === digest);

/** A key that was created up to the earlier sample's revision, and still exists, has existed at that revision. */
function contradicts(earlier: KeySample, later: KeySample): boolean {
  // Digests have no order, but a key that comes before one of the earlier sample is within its range.
  const lastShared = later.anchors.findLastIndex((anchor) => anchorLike(earlier, anchor) !== undefined);
  return later.anchors.some((anchor, index) => {
    if (anchor.created > earlier.revision) return false;
    const before = anchorLike(earlier, anchor);
    if (before === undefined) return earlier.isWhole || index < lastShared;
    const isRewritten = anchor.modified > earlier.revision;
    return before.created !== anchor.created || (!isRewritten && before.modified !== anchor.modified);
  });
}

function isConfirmed(reference: DataIdentity, data: DataIdentity): boolean {
  const { sample } = reference;
  if (shareKubernetes(reference, data) || hasSameHash(reference, data)) return true;
  if (sample === undefined || data.sample === undefined) return false;
  return data.sample.anchors.some((anchor) => anchorLike(sample, anchor)?.created === anchor.created);
}

/** A clause about the other data, such as "its revision is 4, and was 90". */
export function reasonText(reason: Reason): string {
  switch (reason.kind) {
    case "cluster-id":
      return `its cluster ID is ${reason.found}, and was ${reason.expected}`;
    case "member-id":
      return `its member ID is ${reason.found}, and was ${reason.expected}`;
    case "kube-system":
      return reason.found === undefined
        ? "it has no namespace kube-system"
        : `the UID of its namespace kube-system is ${reason.found}, and was ${reason.expected}`;
    case "revision":
      return `its revision is ${reason.found}, and was ${reason.expected}`;
    case "raft-term":
      return `its Raft term is ${reason.found}, and was ${reason.expected}`;
    case "raft-index":
      return `its Raft index is ${reason.found}, and was ${reason.expected}`;
    case "recovered":
      return "it was recovered since";
    case "before-recovery":
      return "it is from before a recovery";
    case "other-keys":
      return `it has other writes up to revision ${reason.revision}`;
  }
}

/** Where a writer continues. It keeps no state of its own, so any machine can take its place. */
import { isUsable, type Backup } from "../backup/backup.ts";
import { asFailure } from "../backup/failure.ts";
import { countAt, fingerprintAt } from "../backup/fingerprint.ts";
import { checkPart } from "../backup/parts.ts";
import type { Store } from "../backup/store.ts";
import type { Member } from "../../adapters/etcd/cluster.ts";
import type { Chain } from "./chain.ts";
import type { Segment } from "./listing.ts";
import { isSameSegment, readHeader } from "./read-segment.ts";

export interface Position {
  readonly backup: Backup;
  readonly epoch: number;
  /** The last stored revision, and when it was received in milliseconds since the epoch. */
  revision: bigint;
  seenAt: number;
  /** Of that revision; undefined when it is the backup's own. */
  fingerprint: string | undefined;
}

/** The cluster no longer has the history that follows a position. */
export class HistoryLost extends Error {}

export const canBeContinued = (backup: Backup): boolean => backup.signed && isUsable(backup);

/**
 * The end of a chain, before any gap and before a damaged last segment, so that these are written again.
 * @throws QuorateError E_VAULT
 */
export async function positionIn(store: Store, { backup, segments, end }: Chain): Promise<Position> {
  let epoch = 1;
  for (const segment of segments) epoch = Math.max(epoch, segment.epoch + 1);
  const start = BigInt(backup.manifest.revision);
  const damaged: Segment[] = [];
  for (let revision = end; revision > start;) {
    const candidates = segments.containing(revision);
    for (const last of candidates.filter((one) => !damaged.some((other) => isSameSegment(one, other))))
      try {
        const { part, seenAt, fingerprint } = await readHeader(store, last);
        await checkPart(last.vault, part);
        return { backup, epoch, revision: last.last, seenAt: Date.parse(seenAt), fingerprint };
      } catch (error) {
        if (asFailure(error).code === "E_VAULT") throw error;
        damaged.push(last);
      }
    revision = candidates.reduce((lowest, { first }) => (first < lowest ? first : lowest), revision - 1n);
  }
  return { backup, epoch, revision: start, seenAt: Date.parse(backup.manifest.takenAt), fingerprint: undefined };
}

/**
 * A cluster that was recovered or created again can have the same ID, and other writes under the same revisions. So a
 * backup is compared by its hash here, and a segment by its fingerprint when the watch begins.
 * @throws HistoryLost, EtcdError
 */
export async function demandSameHistory(member: Member, { backup, revision, fingerprint }: Position): Promise<void> {
  const { clusterId, source, compactRevision } = backup.manifest;
  const status = await member.status(10_000);
  if (status.clusterId !== clusterId) throw new HistoryLost(`the cluster's ID is no longer ${clusterId}`);
  if (status.revision < revision)
    throw new HistoryLost(`the cluster went back from revision ${revision} to ${status.revision}`);
  if (fingerprint !== undefined) return;
  const [at, compacted] = [BigInt(source.revision), BigInt(compactRevision) || 1n];
  if (await member.isCompacted(compacted + 1n, 10_000))
    throw new HistoryLost(`history was compacted after backup ${backup.name}`);
  // Most versions cannot hash the compact revision once there are later ones; it and the key count must do then.
  const isSame =
    source.revision === compactRevision && status.revision > at
      ? (await member.isCompacted(at, 10_000)) && (await countAt(member, at)) === source.keys
      : (await fingerprintAt(member, at)).hashKv === source.hashKv;
  if (!isSame) throw new HistoryLost(`the cluster has another history than backup ${backup.name}`);
}

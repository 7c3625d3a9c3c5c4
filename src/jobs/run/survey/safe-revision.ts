/** Chooses the revision of a compaction. At a rewrite, etcd would destroy live keys (etcd-io/etcd#22376). */
import { asEtcdError, EtcdError, isRewriteAt, type Member } from "../../../adapters/etcd/cluster.ts";
import type { Rewrites } from "../../../engine/plan/upkeep.ts";

export interface SafeRevision {
  /** The wanted revision or an earlier one, which may be compacted already; undefined when none is known to be safe. */
  readonly revision: bigint | undefined;
  /** Absent when the wanted revision is safe. */
  readonly rewrites?: Rewrites | undefined;
}

export interface SafeRevisionOptions {
  /** A revision whose changes cannot be read is taken all the same. */
  readonly acceptsUnread?: boolean | undefined;
  readonly watchMs?: number | undefined;
}

/** Each takes a tenth of a second, the interval in which etcd serves a watch from its history. */
const mostRevisions = 20n;
/** Milliseconds. For a watch, etcd reads all history after its first revision. */
const watchDeadline = 120_000;
const deadline = 5_000;

/** @param member one that has the wanted revision */
export async function safeRevision(
  member: Member,
  wanted: bigint,
  { acceptsUnread = false, watchMs = watchDeadline }: SafeRevisionOptions = {},
): Promise<SafeRevision> {
  const found = (lowest: bigint, more: Partial<Rewrites> = {}): Rewrites => ({
    wanted: String(wanted),
    count: Number(wanted - lowest),
    ...more,
  });
  for (let revision = wanted; revision > wanted - mostRevisions; revision -= 1n) {
    const isSafe = await isSafeAt(member, revision, watchMs).catch(asEtcdError);
    if (isSafe instanceof EtcdError)
      return { revision: acceptsUnread ? revision : undefined, rewrites: found(revision, { why: isSafe.message }) };
    if (isSafe) return { revision, rewrites: revision === wanted ? undefined : found(revision) };
  }
  return { revision: undefined, rewrites: found(wanted - mostRevisions) };
}

/** Another client may compact between the two questions. */
async function isSafeAt(member: Member, revision: bigint, watchMs: number): Promise<boolean> {
  if (await member.isCompacted(revision, deadline)) return true;
  const rewrites = await isRewriteAt(member, revision, watchMs).catch(asEtcdError);
  if (!(rewrites instanceof EtcdError)) return !rewrites;
  if (await member.isCompacted(revision, deadline)) return true;
  throw rewrites;
}

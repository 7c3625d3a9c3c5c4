/** What doctor's own requests show of a member. */
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import { othersOf, statusOf } from "./roles.ts";

export interface Reads {
  readonly count: number;
  /** The median of requests that need neither the disk nor a peer. */
  readonly usualMs: number;
  /** The same without the way to the member. */
  readonly delayMs: number;
  /** What linearizable reads took beyond those; undefined when too few were answered. */
  readonly raft: { readonly leastMs: number; readonly medianMs: number } | undefined;
}

export function readsOf(member: MemberEvidence): Reads | undefined {
  const status = statusOf(member);
  if (status?.timings === undefined || status.timings.localMs.length < 2) return undefined;
  const { localMs, linearizableMs } = status.timings;
  const usualMs = median(localMs);
  const raft = { leastMs: Math.min(...linearizableMs) - usualMs, medianMs: median(linearizableMs) - usualMs };
  const isSampled = linearizableMs.length >= 3 || (linearizableMs.length === 2 && raft.leastMs >= 400);
  return {
    count: localMs.length,
    usualMs,
    delayMs: isEven(localMs) ? usualMs - Math.min(...localMs) : usualMs,
    raft: isSampled && status.leaderId !== undefined ? raft : undefined,
  };
}

/** A far member answers late, but evenly; one without CPU, unevenly. The first request may have had to connect. */
function isEven([, ...laterMs]: readonly number[]): boolean {
  const sorted = laterMs.toSorted((a, b) => a - b);
  const upperMs = sorted[Math.ceil(0.8 * (sorted.length - 1))] ?? 0;
  return upperMs <= 1.25 * (sorted[0] ?? 0) + 10;
}

export const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[Math.floor((values.length - 1) / 2)] ?? 0;

/** Its process is late with the simplest request, and the quickest other member is not, so doctor itself is not. */
export function isStarved(evidence: ClusterEvidence, member: MemberEvidence): boolean {
  const reads = readsOf(member);
  const others = othersOf(evidence, member).flatMap((other) => readsOf(other)?.delayMs ?? []);
  if (reads === undefined || others.length === 0) return false;
  const readMs = median(statusOf(member)?.timings?.linearizableMs ?? []);
  return reads.delayMs >= Math.max(40, 8 * Math.min(...others)) && readMs >= 80;
}

/** It was measured, and neither its process nor Raft makes it wait. */
export function isQuickNow(member: MemberEvidence): boolean {
  const reads = readsOf(member);
  return reads?.raft !== undefined && reads.raft.medianMs < 100 && reads.delayMs < 80;
}

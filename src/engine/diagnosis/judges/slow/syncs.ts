/** How long a member's writes to its log take. */
import type { MemberEvidence } from "../../evidence/cluster-evidence.ts";
import { countAbove, histogramOfInterval, histogramSinceStart, meanOf, type Histogram } from "../metrics.ts";
import { eventsOf, isExcerptOf, linesIn } from "../log-events.ts";
import { asOneEpisode, latestEpisode, type Episode } from "./episodes.ts";
import { msText } from "./figures.ts";
import { readsOf } from "./reads.ts";
import { hostOf } from "./roles.ts";

export interface Syncs {
  readonly histogram: Histogram;
  readonly meanMs: number;
  /** false: too little was written between the readings, so these are all since the start of the process. */
  readonly areRecent: boolean;
}

export const syncMetric = "etcd_disk_wal_fsync_duration_seconds";

export function syncsOf({ metrics }: MemberEvidence): Syncs | undefined {
  const recent = histogramOfInterval(metrics, syncMetric);
  const areRecent = recent !== undefined && (recent.count >= 3 || recent.sum >= 2);
  const histogram = areRecent ? recent : histogramSinceStart(metrics, syncMetric);
  if (histogram === undefined || (!areRecent && histogram.count < 30)) return undefined;
  return { histogram, meanMs: 1000 * (meanOf(histogram) ?? 0), areRecent };
}

/**
 * Most syncs are slower than the limit, and they fill so much time that one stall cannot be the reason. A process that
 * waits for a CPU also measures its syncs too long, so they must be much slower than its other work.
 * @param limit in seconds, the bound of a bucket
 */
export function hasSlowSyncs(member: MemberEvidence, limit: number): boolean {
  const syncs = syncsOf(member);
  if (syncs === undefined || syncs.meanMs < 3 * waitForCpuMs(member)) return false;
  const { histogram } = syncs;
  const slow = countAbove(histogram, limit);
  return slow > histogram.count / 2 && histogram.sum >= 1 && (slow >= 5 || countAbove(histogram, 0.512) >= 2);
}

function waitForCpuMs(member: MemberEvidence): number {
  const reads = readsOf(member);
  const isThrottled = (hostOf(member)?.limits?.throttled ?? 0) >= 0.5;
  return isThrottled ? (reads?.usualMs ?? 250) : (reads?.delayMs ?? 0);
}

/** Bad enough without a quicker member to compare with. */
export const hasVerySlowSyncs = (member: MemberEvidence): boolean => hasSlowSyncs(member, 0.128);

export function hasQuickSyncs(member: MemberEvidence): boolean {
  const syncs = syncsOf(member);
  return syncs?.areRecent === true && syncs.histogram.count >= 5 && countAbove(syncs.histogram, 0.512) === 0;
}

export function syncsText(member: MemberEvidence): string[] {
  const syncs = syncsOf(member);
  if (syncs === undefined) return [];
  const when = syncs.areRecent ? "just now" : "since its start";
  return [`${member.name}: ${syncs.histogram.count} syncs ${when} took ${msText(syncs.meanMs)} on average`];
}

/** A person has picked these lines from a log, so the few others after them do not show that the stalls are over. */
export function isSelectionOfStalls(member: MemberEvidence): boolean {
  const { log, api } = member;
  if (log === undefined || log.isLive || api !== undefined || (log.starts ?? 0) > 0) return false;
  const stalls = linesIn(eventsOf(member, "slow-sync"));
  return stalls >= 3 && log.lines - stalls <= Math.min(10, 2 * stalls);
}

/** etcd logs the syncs that take over a second. */
export function stallsOf(member: MemberEvidence): Episode | undefined {
  const events = eventsOf(member, "slow-sync");
  if (isSelectionOfStalls(member)) return asOneEpisode(events);
  const isComplaint = isExcerptOf(member, events);
  return latestEpisode(
    events,
    (stalls) => isComplaint || recurs(stalls) || stalls.longestMs >= 3000 || hasCostLeader(member, stalls),
  );
}

/** A sync is logged when it ends, and an election takes a moment. */
const hasCostLeader = (member: MemberEvidence, { first, last, longestMs }: Episode): boolean =>
  eventsOf(member, "leader-lost", "stepped-down").some(
    (loss) => (loss.last ?? 0) >= first - longestMs && (loss.first ?? Infinity) <= last + 3000,
  );

export const recurs = ({ count }: Episode): boolean => count >= 4;

export const stallsText = ({ name }: MemberEvidence, { count, longestMs }: Episode): string =>
  `${name} logged ${count} ${count === 1 ? "sync" : "syncs"} of over 1 s, the longest ${msText(longestMs)}`;

/** Which members have slow syncs, and whether they have them together. */
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Finding } from "../../finding.ts";
import { endOfLog } from "../log-events.ts";
import { countAbove, histogramSinceStart } from "../metrics.ts";
import { overlaps, timesOf, type Episode } from "./episodes.ts";
import { countText } from "./figures.ts";
import { othersOf } from "./roles.ts";
import { hasQuickSyncs, hasSlowSyncs, hasVerySlowSyncs, recurs, stallsOf, stallsText } from "./syncs.ts";
import { isSelectionOfStalls, syncMetric, syncsOf, syncsText } from "./syncs.ts";

export interface SlowDisk extends Pick<Finding, "since" | "until" | "isPast" | "evidence"> {
  readonly member: MemberEvidence;
  /** now: between the readings of the metrics. earlier: at some time since the start of the process. */
  readonly when: "now" | "earlier" | Episode;
}

export const slowDisks = (evidence: ClusterEvidence): SlowDisk[] =>
  evidence.members.flatMap((member) => measured(evidence, member) ?? logged(evidence, member) ?? counted(member) ?? []);

export function areTogether({ when: a }: SlowDisk, { when: b }: SlowDisk): boolean {
  return typeof a === "string" || typeof b === "string" ? a === "now" && b === "now" : overlaps(a, b);
}

export const isShared = (disk: SlowDisk, all: readonly SlowDisk[]): boolean =>
  all.some((other) => other !== disk && areTogether(disk, other));

function measured(evidence: ClusterEvidence, member: MemberEvidence): SlowDisk | undefined {
  const meanMs = syncsOf(member)?.meanMs ?? 0;
  const others = othersOf(evidence, member).flatMap((other) => syncsOf(other)?.meanMs ?? []);
  const standsOut = others.length > 0 && others.every((otherMs) => meanMs >= 5 * otherMs);
  if (!hasVerySlowSyncs(member) && !(standsOut && hasSlowSyncs(member, 0.064))) return undefined;
  return { member, when: "now", evidence: syncsText(member), since: stallsOf(member)?.first || undefined };
}

const quietMs = 30_000;

function logged(evidence: ClusterEvidence, member: MemberEvidence): SlowDisk | undefined {
  const stalls = stallsOf(member);
  if (stalls === undefined) return undefined;
  const times = timesOf(evidence, member, stalls, hasQuickSyncs(member));
  // A stall at the very end of a log may be the first of many.
  const hasGoneOn = member.api?.state === "serving" || (endOfLog(evidence, member) ?? 0) - stalls.last > quietMs;
  const isPast = !isSelectionOfStalls(member) && (times.isPast === true || (!recurs(stalls) && hasGoneOn));
  return { member, when: stalls, evidence: [stallsText(member, stalls)], ...times, isPast };
}

/** etcd's own alert: one sync in a hundred takes over half a second. The histogram does not say when. */
function counted(member: MemberEvidence): SlowDisk | undefined {
  const all = histogramSinceStart(member.metrics, syncMetric);
  if (all === undefined) return undefined;
  const slow = countAbove(all, 0.512);
  if (slow < 5 || slow < all.count / 100) return undefined;
  const line = `${member.name}: ${countText(slow)} of ${countText(all.count)} syncs since its start took over 0.5 s`;
  const isPast = hasQuickSyncs(member);
  return { member, when: "earlier", evidence: [line, ...(isPast ? syncsText(member) : [])], isPast };
}

/** The warnings and errors in a log that no finding accounts for, and that are not over. Pure. */
import type { ClusterEvidence, MemberEvidence } from "./evidence/cluster-evidence.ts";
import type { LogEvent } from "./evidence/log-evidence.ts";
import { topicOf } from "./evidence/log/patterns/warnings.ts";
import type { Finding } from "./finding.ts";
import { ageMs, eventsOfLastRun, goesOn, isExcerptOf, isFollowedBy, linesIn, secondsIn } from "./judges/log-events.ts";
import { isOutlived } from "./judges/outlived-errors.ts";
import { isOutage } from "./rank.ts";

const mostTopics = 5;
/** A member that is watched now has only a fault if it keeps complaining. */
const liveSeconds = 10;
const liveAgeMs = 30_000;
/** A peer's prober repeats its last error after the peer is back. */
const proberMs = 35_000;
/** Any fault of a member or its peers brings these on. */
const consequences = ["dial-failed", "peer-inactive", "publish-failed", "no-leader", "stepped-down", "peer-backlog"];

const kindsOf = ({ fields }: LogEvent): string[] => (fields["kinds"] ?? "").split(" ").filter((kind) => kind !== "");

/** @param found also the notes, and the faults that are over @returns the lines by topic, errors and the commonest first */
export function openLines(evidence: ClusterEvidence, member: MemberEvidence, found: readonly Finding[]): LogEvent[][] {
  const lasting = found.filter(({ isPast, onlyQuorate }) => isPast !== true && onlyQuorate !== true);
  const hasCause = lasting.some((finding) => isOutage(finding) || finding.impact === "slow");
  const isUsed = (event: LogEvent): boolean =>
    hasCause ? isPartOfFault(member, event) : isSubjectOf(lasting, evidence, event);
  const topics = new Map<string, LogEvent[]>();
  for (const event of eventsOfLastRun(member, "warning", "error")) {
    if (isUsed(event) || isOver(member, event) || found.some((one) => wasDuring(one, event))) continue;
    const topic = topicOf(event.text);
    topics.set(topic, [...(topics.get(topic) ?? []), event]);
  }
  return [...topics.values()]
    .filter((events) => isOpen(evidence, member, events))
    .sort((a, b) => Number(isError(b)) - Number(isError(a)) || linesIn(b) - linesIn(a));
}

/** The same, quoted and counted. */
export function unusedLines(evidence: ClusterEvidence, member: MemberEvidence, found: readonly Finding[]): string[] {
  const open = openLines(evidence, member, found);
  const quoted = open.slice(0, mostTopics).map((events) => `${linesIn(events)}× ${events.at(-1)?.text}`);
  const others = linesIn(open.slice(mostTopics).flat());
  return others === 0 ? quoted : [...quoted, `${others} more warnings or errors`];
}

/** Requests that waited for a fault fail a little after it. */
const aftermathMs = 10_000;

function wasDuring({ isPast, since, until }: Finding, { first, last }: LogEvent): boolean {
  if (isPast !== true || until === undefined || first === undefined || last === undefined) return false;
  return first >= (since ?? until) - aftermathMs && last <= until + aftermathMs;
}

const isError = (events: readonly LogEvent[]): boolean => events.some(({ kind }) => kind === "error");

/** Beside a cause, only an error of another kind is news. */
function isPartOfFault(member: MemberEvidence, event: LogEvent): boolean {
  if (event.kind === "warning" || kindsOf(event).length > 0) return true;
  const { last = 0 } = event;
  return eventsOfLastRun(member, "fatal").some(({ first = 0 }) => Math.abs(first - last) < 1000);
}

/** A note or a risk accounts for the lines of its own kind, and for those about its members. */
function isSubjectOf(findings: readonly Finding[], evidence: ClusterEvidence, event: LogEvent): boolean {
  const kinds = kindsOf(event);
  const isAboutPeers = findings.some(({ impact, members }) => impact === "risk" && members.length > 0);
  if (isAboutPeers && kinds.some((kind) => consequences.includes(kind))) return true;
  // One stray client is no fault of the cluster, and many rejections have their judges.
  if (kinds.includes("rejected")) return isStrayClient(evidence, event);
  return findings.some(({ id }) => kinds.includes(id));
}

function isStrayClient({ members }: ClusterEvidence, { last }: LogEvent): boolean {
  const rejections = members.flatMap((member) => eventsOfLastRun(member, "rejected"));
  const { reason = "other", port } = rejections.find((one) => one.last === last)?.fields ?? {};
  return reason === "closed" || (reason !== "other" && port !== "peer");
}

/** A start and an election have their warnings, and so has a peer while it restarts. */
function isOver(member: MemberEvidence, event: LogEvent): boolean {
  if (isFollowedBy(member, event, "ready", "k3s-ready", "published")) return true;
  if (isOutlived(member, event)) return true;
  const endsWithElection = event.kind === "warning" || event.text.includes("no leader");
  if (endsWithElection && isFollowedBy(member, event, "election")) return true;
  const { peer = "" } = event.fields;
  const change = eventsOfLastRun(member, "peer-active", "peer-inactive", "peer-removed").findLast(
    ({ fields }) => peer !== "" && fields["peer"] === peer,
  );
  const graceMs = /prober|health check/.test(event.text) ? proberMs : aftermathMs;
  return change !== undefined && change.kind !== "peer-inactive" && (event.last ?? 0) <= (change.last ?? 0) + graceMs;
}

function isOpen(evidence: ClusterEvidence, member: MemberEvidence, events: readonly LogEvent[]): boolean {
  if (member.log?.isLive !== true && evidence.verdict === undefined)
    return isError(events) || goesOn(evidence, member, events);
  const recent = events.filter((event) => (ageMs(evidence, member, event) ?? 0) <= liveAgeMs);
  return secondsIn(recent) >= liveSeconds;
}

const leastStartMs = 1_000;
const unrestMs = 900_000;

/** What is harmless once, and no longer when it repeats. Members that can be asked show it better themselves. */
export function signsOfUnrest(evidence: ClusterEvidence, member: MemberEvidence, faults: readonly Finding[]): string[] {
  const { log, version } = member;
  if (evidence.verdict !== undefined || log?.isLive !== false || faults.some(({ impact }) => impact !== "risk"))
    return [];
  const recent = (...kinds: readonly string[]): LogEvent[] =>
    eventsOfLastRun(member, ...kinds).filter((event) => (ageMs(evidence, member, event) ?? 0) < unrestMs);
  // A start brings a leader, and so does the restart of each peer in turn.
  const changes = linesIn(recent("election")) - linesIn(recent("leadership-transfer", "start"));
  const breaks = recent("stream-lost");
  const syncs = recent("slow-sync");
  const hasServed = eventsOfLastRun(member, "ready", "k3s-ready", "election").length > 0;
  // The first lines of a log say nothing about a start that has had no time yet.
  const hasHadTime = (start: LogEvent): boolean => (log.to ?? 0) - (start.first ?? -Infinity) >= leastStartMs;
  const isStarting = version !== undefined && eventsOfLastRun(member, "start").some(hasHadTime) && !hasServed;
  const missed = recent("peer-inactive").findLast((event) => staysInactive(member, event));
  const isBreaking = secondsIn(breaks) >= 10 || (linesIn(breaks) >= 3 && isExcerptOf(member, breaks));
  return [
    changes >= 3 && `its leader has changed ${changes} times within 15 minutes`,
    isBreaking && goesOn(evidence, member, breaks) && `${linesIn(breaks)}× ${breaks.at(-1)?.text}`,
    linesIn(syncs) >= 2 && goesOn(evidence, member, syncs) && `${linesIn(syncs)}× ${syncs.at(-1)?.text}`,
    missed !== undefined && faults.length === 0 && `a peer has not returned after: ${missed.text}`,
    isStarting && "it ends before the member is ready",
  ].filter((sign) => sign !== false);
}

/** etcd logs this only once for a peer. A member that stops loses all its peers. */
function staysInactive(member: MemberEvidence, inactive: LogEvent): boolean {
  const ofPeer = (...kinds: readonly string[]): LogEvent[] =>
    eventsOfLastRun(member, ...kinds).filter(({ fields }) => fields["peer"] === inactive.fields["peer"]);
  if (eventsOfLastRun(member, "stop").length > 0 || ofPeer("peer-removed").length > 0) return false;
  return ofPeer("peer-active", "peer-inactive").at(-1) === inactive;
}

/** What judges ask of a member's log. Without a log there are no events, which says nothing about the member. */
import type { ClusterEvidence, MemberEvidence } from "../evidence/cluster-evidence.ts";
import type { LogEvent } from "../evidence/log-evidence.ts";
import { quarterHourMs } from "../evidence/log/lines/times.ts";

/** @returns the events of these kinds, in the order of their last lines */
export const eventsOf = ({ log }: MemberEvidence, ...kinds: readonly string[]): LogEvent[] =>
  log?.events.filter(({ kind }) => kinds.includes(kind)) ?? [];

export const lastEvent = (member: MemberEvidence, ...kinds: readonly string[]): LogEvent | undefined =>
  eventsOf(member, ...kinds).at(-1);

/** The `run` of the last process in the log. */
export const lastRun = ({ log }: MemberEvidence): number =>
  log?.starts ?? Math.max(0, ...(log?.events.map(({ run }) => run) ?? []));

export const eventsOfLastRun = (member: MemberEvidence, ...kinds: readonly string[]): LogEvent[] =>
  eventsOf(member, ...kinds).filter(({ run }) => run === lastRun(member));

/** Whether the log has a line of one of these kinds, such as "ready", after the last line of the event. */
export function isFollowedBy({ log }: MemberEvidence, event: LogEvent, ...kinds: readonly string[]): boolean {
  const events = log?.events ?? [];
  return events.slice(events.indexOf(event) + 1).some(({ kind }) => kinds.includes(kind));
}

export const linesIn = (events: readonly LogEvent[]): number => events.reduce((sum, { count }) => sum + count, 0);

/** The times of the first and the last line of the events, as a finding has them. */
export function spanOf(events: readonly LogEvent[]): { since?: number; until?: number } {
  const times = events.flatMap(({ first, last }) => [first, last]).filter((at) => at !== undefined);
  return times.length === 0 ? {} : { since: Math.min(...times), until: Math.max(...times) };
}

const toleratedSkewMs = 60_000;

/** The latest moment that the log tells about, by its own clock: now if it is live, or else its last line. */
export function endOfLog({ at }: ClusterEvidence, { log, host }: MemberEvidence): number | undefined {
  if (log?.to === undefined || !log.isLive) return log?.to;
  const now = at + (host?.state === "reached" ? (host.clockSkewMs ?? 0) : 0);
  if (!log.lacksZone) return Math.max(now, log.to);
  // Zones differ by multiples of 15 minutes, so at least the rest has passed since the last line.
  const restMs = (((now - log.to) % quarterHourMs) + quarterHourMs) % quarterHourMs;
  return log.to + (restMs > quarterHourMs - toleratedSkewMs ? 0 : restMs);
}

/** From the event's last line to the end of the log; undefined when the log has no times. */
export function ageMs(evidence: ClusterEvidence, member: MemberEvidence, { last }: LogEvent): number | undefined {
  const end = endOfLog(evidence, member);
  return end === undefined || last === undefined ? undefined : end - last;
}

/**
 * For a line that etcd repeats while a fault lasts: the last process wrote it, and not long before the log ends.
 * @param withinMs more than the pause between two such lines
 */
export const isOngoing = (
  evidence: ClusterEvidence,
  member: MemberEvidence,
  event: LogEvent,
  withinMs = 30_000,
): boolean => event.run === lastRun(member) && (ageMs(evidence, member, event) ?? 0) <= withinMs;

export const ongoingEvents = (
  evidence: ClusterEvidence,
  member: MemberEvidence,
  kinds: readonly string[],
  withinMs?: number,
): LogEvent[] => eventsOf(member, ...kinds).filter((event) => isOngoing(evidence, member, event, withinMs));

export const secondsIn = (events: readonly LogEvent[]): number =>
  events.reduce((sum, { seconds = 1 }) => sum + seconds, 0);

const leastQuietMs = 60_000;
const mostQuietMs = 900_000;

/** For lines that come at no fixed pace: they have not stayed away for much longer than they did before. */
export function goesOn(evidence: ClusterEvidence, member: MemberEvidence, events: readonly LogEvent[]): boolean {
  const last = events.at(-1);
  const { since = 0, until = 0 } = spanOf(events);
  const seconds = secondsIn(events);
  const usualPauseMs = seconds < 4 ? 0 : (until - since) / (seconds - 1);
  const withinMs = Math.min(mostQuietMs, Math.max(leastQuietMs, 4 * usualPauseMs));
  return last !== undefined && isOngoing(evidence, member, last, withinMs);
}

const excerptEndMs = 30_000;

/**
 * A person has cut the log so that it has no start and ends with these lines. So they are the complaint, however few
 * they are. How many other lines stand around them says nothing.
 */
export function isExcerptOf({ log, api }: MemberEvidence, events: readonly LogEvent[]): boolean {
  if (log === undefined || log.isLive || api !== undefined || (log.starts ?? 0) > 0) return false;
  const { to = 0 } = log;
  return events.some(({ last = to }) => to - last <= excerptEndMs);
}

/** Log lines of one kind that recur, and whether they have ended. */
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { LogEvent } from "../../evidence/log-evidence.ts";
import type { Finding } from "../../finding.ts";
import { endOfLog, spanOf } from "../log-events.ts";

export interface Episode {
  readonly count: number;
  /** In how many different seconds it has a line. One stall of a busy member gives many lines, but few seconds. */
  readonly seconds: number;
  readonly first: number;
  readonly last: number;
  /** Its lines have no times, so `first` and `last` are 0. */
  readonly isUntimed?: boolean;
  readonly longestMs: number;
  /** Of the line that reports the longest duration, or else of the last one. */
  readonly fields: Readonly<Record<string, string>>;
}

const longestPauseMs = 15 * 60_000;

/** The latest episode that is serious enough. Lines without a time are one episode, unless others have a time. */
export function latestEpisode(
  events: readonly LogEvent[],
  isSerious: (episode: Episode) => boolean,
): Episode | undefined {
  if (events.every(({ last }) => last === undefined)) {
    const whole = asOneEpisode(events);
    return whole !== undefined && isSerious(whole) ? whole : undefined;
  }
  const episodes: Episode[] = [];
  for (const { count, seconds = 1, first, last, longestMs = 0, fields } of events) {
    // Old events are merged, however far apart they are.
    if (first === undefined || last === undefined || last - first > seconds * longestPauseMs) continue;
    const one: Episode = { count, seconds, first, last, longestMs, fields };
    const before = episodes.at(-1);
    if (before === undefined || first - before.last > longestPauseMs) episodes.push(one);
    else episodes[episodes.length - 1] = joined(before, one);
  }
  return episodes.findLast(isSerious);
}

/** Joins all the events, however far apart they are. */
export function asOneEpisode(events: readonly LogEvent[]): Episode | undefined {
  if (events.length === 0) return undefined;
  const { since, until } = spanOf(events);
  const span = { first: since ?? 0, last: until ?? 0 };
  const parts = events.map(({ count, seconds = 1, longestMs = 0, fields }): Episode => ({
    ...span,
    count,
    seconds,
    longestMs,
    fields,
  }));
  return { ...parts.reduce(joined), isUntimed: since === undefined };
}

const joined = (before: Episode, after: Episode): Episode => ({
  count: before.count + after.count,
  seconds: before.seconds + after.seconds,
  first: Math.min(before.first, after.first),
  last: Math.max(before.last, after.last),
  longestMs: Math.max(before.longestMs, after.longestMs),
  fields: before.longestMs > after.longestMs ? before.fields : after.fields,
});

export const overlaps = (a: Episode, b: Episode): boolean =>
  a.isUntimed !== true && b.isUntimed !== true && a.first <= b.last && b.first <= a.last;

/**
 * It is over when its lines have stayed away for much longer than they did before. Silence alone proves little, since
 * an idle member logs nothing; so it must be long, unless the member was measured and is well.
 */
export function timesOf(
  evidence: ClusterEvidence,
  member: MemberEvidence,
  episode: Episode,
  isWellNow: boolean,
): Pick<Finding, "since" | "until" | "isPast"> {
  if (episode.isUntimed === true) return { isPast: isWellNow || member.log?.to !== undefined };
  const usualPauseMs = (episode.last - episode.first) / Math.max(1, episode.seconds - 1);
  const neededMs = Math.max(4 * usualPauseMs, isWellNow ? 5000 : 5 * 60_000);
  const seenUntil = isWellNow && member.log?.lacksZone === false ? evidence.at : (endOfLog(evidence, member) ?? 0);
  return { since: episode.first, until: episode.last, isPast: seenUntil - episode.last > neededMs };
}

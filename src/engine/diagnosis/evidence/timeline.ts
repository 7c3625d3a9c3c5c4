/** What the logs of all members show, in the order of time, with repeats counted. Pure. */
import type { ClusterEvidence, MemberEvidence } from "./cluster-evidence.ts";
import type { LogEvent } from "./log-evidence.ts";
import { everyPattern } from "./log/every-pattern.ts";

/** Plain JSON. */
export interface Timeline {
  /** In the order of their first lines. */
  readonly entries: readonly TimelineEntry[];
  /** Older entries that were left out to bound its length. */
  readonly omitted: number;
  /** Members whose log has times without a zone. They are read as UTC, and may be hours off. */
  readonly withoutZone: readonly string[];
  /** Members whose log has no times, and so no entries. */
  readonly withoutTimes: readonly string[];
}

export interface TimelineEntry {
  /** The times of its first and last line, in milliseconds since the epoch. */
  readonly first: number;
  readonly last: number;
  /** Several when they logged the same at the same time. */
  readonly members: readonly string[];
  /** The kind of the log's events, such as "start". */
  readonly kind: string;
  /** Such as "started". */
  readonly label: string;
  /** Such as the leader's name; absent when the repeats differ in it. */
  readonly detail?: string | undefined;
  /** The number of lines of each member. */
  readonly count: number;
  readonly longestMs?: number | undefined;
}

const mostEntries = 50;
const sameTimeMs = 1000;

const labels: ReadonlyMap<string, string> = new Map(
  everyPattern.flatMap(({ kind, label }) => (label === undefined ? [] : [[kind, label]])),
);

/** @param since leaves out what ended before this time, in milliseconds since the epoch */
export function timelineOf(evidence: ClusterEvidence, since = 0): Timeline {
  const all = evidence.members
    .flatMap((member) => (member.log?.events ?? []).flatMap((event) => entryOf(event, member, evidence)))
    .filter(({ last }) => last >= since)
    .sort((a, b) => a.first - b.first);
  const entries = condensed(all);
  const logs = evidence.members.flatMap(({ name, log }) => (log === undefined || log.lines === 0 ? [] : { name, log }));
  return {
    entries: entries.slice(-mostEntries),
    omitted: Math.max(0, entries.length - mostEntries),
    withoutZone: logs.filter(({ log }) => log.lacksZone).map(({ name }) => name),
    withoutTimes: logs.filter(({ log }) => log.to === undefined).map(({ name }) => name),
  };
}

function entryOf(event: LogEvent, member: MemberEvidence, { members, listed = [] }: ClusterEvidence): TimelineEntry[] {
  const { kind, first, last, count, longestMs, fields } = event;
  const label = labels.get(kind);
  if (label === undefined || first === undefined || last === undefined) return [];
  const nameOf = (wanted: string): string => [...members, ...listed].find(({ id }) => id === wanted)?.name || wanted;
  const { leader = "", term = "" } = fields;
  const detail = kind === "election" && event.isCoarse !== true ? `${nameOf(leader)}, term ${term}` : undefined;
  return [{ first, last, members: [member.name], kind, label, detail, count, longestMs }];
}

/** While there are too many entries, joins repeats that are ever further apart, of the kind that has the most. */
function condensed(all: readonly TimelineEntry[]): TimelineEntry[] {
  const gapsMs = new Map<string, number>();
  let entries = all;
  for (;;) {
    const shown = withoutRepeats(acrossMembers(entries));
    const open = shown.filter(({ kind }) => (gapsMs.get(kind) ?? 0) < 1e12);
    const kind = commonest(open.map((entry) => entry.kind));
    if (shown.length <= mostEntries || kind === undefined) return shown;
    const gapMs = 4 * (gapsMs.get(kind) ?? 5000);
    gapsMs.set(kind, gapMs);
    entries = repeatsJoined(entries, kind, gapMs);
  }
}

function commonest(kinds: readonly string[]): string | undefined {
  const counts = new Map<string, number>();
  for (const kind of kinds) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  return [...counts].sort(([, a], [, b]) => b - a)[0]?.[0];
}

function repeatsJoined(entries: readonly TimelineEntry[], kind: string, gapMs: number): TimelineEntry[] {
  const kept: TimelineEntry[] = [];
  const latest = new Map<string | undefined, number>();
  for (const entry of entries) {
    const index = entry.kind === kind ? (latest.get(entry.members[0]) ?? -1) : -1;
    const earlier = kept[index];
    if (earlier !== undefined && entry.first - earlier.last <= gapMs) kept[index] = repeated(earlier, entry);
    else if (entry.kind === kind) latest.set(entry.members[0], kept.push(entry) - 1);
    else kept.push(entry);
  }
  return kept;
}

function acrossMembers(entries: readonly TimelineEntry[]): TimelineEntry[] {
  const kept: TimelineEntry[] = [];
  let recent = 0;
  for (const entry of entries) {
    while ((kept[recent]?.first ?? Infinity) < entry.first - sameTimeMs) recent += 1;
    const found = kept.slice(recent).findIndex((other) => isAlike(other, entry));
    const other = found === -1 ? undefined : kept[recent + found];
    if (other === undefined) kept.push(entry);
    else kept[recent + found] = { ...spanning(other, entry), members: [...other.members, ...entry.members].sort() };
  }
  return kept;
}

const isAlike = (a: TimelineEntry, b: TimelineEntry): boolean =>
  a.kind === b.kind &&
  a.detail === b.detail &&
  a.count === b.count &&
  Math.abs(a.last - b.last) <= sameTimeMs &&
  !b.members.some((name) => a.members.includes(name));

/** Joins an entry with its repeat when nothing lies between them. */
function withoutRepeats(entries: readonly TimelineEntry[]): TimelineEntry[] {
  const kept: TimelineEntry[] = [];
  for (const entry of entries) {
    const before = kept.at(-1);
    const isSame = before?.kind === entry.kind && before.detail === entry.detail;
    if (isSame && before.members.join() === entry.members.join()) kept[kept.length - 1] = repeated(before, entry);
    else kept.push(entry);
  }
  return kept;
}

const repeated = (a: TimelineEntry, b: TimelineEntry): TimelineEntry => ({
  ...spanning(a, b),
  count: a.count + b.count,
  detail: a.detail === b.detail ? a.detail : undefined,
});

function spanning(a: TimelineEntry, b: TimelineEntry): TimelineEntry {
  const longestMs = (a.longestMs ?? -1) >= (b.longestMs ?? -1) ? a.longestMs : b.longestMs;
  return { ...a, last: Math.max(a.last, b.last), longestMs };
}

/** Counts the lines of each kind as events, in bounded space. Each kind has its own bound, so rare ones stay. */
import type { LogEvent } from "../../log-evidence.ts";
import { harmless, readable, shortened } from "../lines/readable.ts";
import type { LogLine } from "../pattern.ts";

/** An event while it is counted. Its texts are made last, since most lines are replaced by a later one. */
export interface Counted {
  readonly kind: string;
  readonly subject: string;
  count: number;
  seconds: number;
  first: number | undefined;
  last: number | undefined;
  run: number;
  /** The number of its last line. */
  position: number;
  longestMs: number | undefined;
  fields: Readonly<Record<string, string>>;
  line: LogLine | string;
  isCoarse: boolean;
}

/** Lines that are further apart are separate events. */
const closeMs = 10_000;
const longestPauseMs = 1e12;
const newestKept = 32;
const olderKept = 32;
const mostOfKind = 2 * (newestKept + olderKept);

export class Tally {
  /** Each in the order of last lines. */
  private readonly byKind = new Map<string, Counted[]>();

  /** @param next later than all that were added; it is kept and changed */
  add(next: Counted): void {
    const events = this.byKind.get(next.kind) ?? [];
    const index = events.findLastIndex(({ subject }) => subject === next.subject);
    const open = events[index];
    if (open !== undefined && open.run === next.run && gapMs(open, next) <= closeMs) {
      absorb(open, next);
      if (index < events.length - 1) events.push(...events.splice(index, 1));
      return;
    }
    events.push(next);
    this.byKind.set(next.kind, events.length > mostOfKind ? coarsened(events) : events);
  }

  get size(): number {
    return [...this.byKind.values()].reduce((sum, events) => sum + events.length, 0);
  }

  all(): Counted[] {
    return [...this.byKind.values()].flat().sort((a, b) => a.position - b.position);
  }
}

const gapMs = (earlier: Counted, later: Counted): number =>
  earlier.last === undefined || later.first === undefined ? 0 : later.first - earlier.last;

const secondOf = (at = 0): number => Math.floor(at / 1000);

function absorb(event: Counted, later: Counted): void {
  if ((later.longestMs ?? -1) >= (event.longestMs ?? -1)) {
    event.longestMs = later.longestMs;
    event.fields = later.fields;
    event.line = later.line;
  }
  event.count += later.count;
  event.seconds += later.seconds - (secondOf(later.first) <= secondOf(event.last) ? 1 : 0);
  if (later.first !== undefined) event.first = Math.min(event.first ?? later.first, later.first);
  if (later.last !== undefined) event.last = Math.max(event.last ?? later.last, later.last);
  event.run = later.run;
  event.position = later.position;
  event.isCoarse ||= later.isCoarse;
}

/** Keeps the newest events, and joins the older ones: first those of one subject that are closest. */
function coarsened(events: readonly Counted[]): Counted[] {
  const lastRun = events.at(-1)?.run;
  let older = events.slice(0, -newestKept);
  // The last run stays apart from those before it, since judges ask about it.
  const bySubject = (event: Counted): string => `${event.run === lastRun} ${event.subject}`;
  // With too many subjects, no pause is long enough.
  const leastMs = new Set(older.map(bySubject)).size > olderKept ? longestPauseMs : 4 * closeMs;
  for (let withinMs = leastMs; older.length > olderKept && withinMs <= longestPauseMs; withinMs *= 4) {
    older = joined(older, bySubject, withinMs);
  }
  if (older.length > olderKept) {
    const oldest = joined(older.slice(0, -olderKept), (event) => String(event.run === lastRun), Infinity);
    older = [...oldest, ...older.slice(-olderKept)];
  }
  return [...older, ...events.slice(-newestKept)];
}

function joined(events: readonly Counted[], groupOf: (event: Counted) => string, withinMs: number): Counted[] {
  const open = new Map<string, Counted>();
  const kept: Counted[] = [];
  for (const event of events) {
    const group = groupOf(event);
    const earlier = open.get(group);
    if (earlier !== undefined && gapMs(earlier, event) <= withinMs) {
      absorb(earlier, event);
      earlier.isCoarse = true;
    } else {
      open.set(group, event);
      kept.push(event);
    }
  }
  return kept.sort((a, b) => a.position - b.position);
}

/** Replaces the line by its text, and the fields by copies that are fit to be kept. */
export function settle(event: Counted): void {
  if (typeof event.line === "string") return;
  event.line = readable(event.line);
  const entries = Object.entries(event.fields);
  event.fields = Object.fromEntries(
    entries.map(([name, text]) => [name, name === "key" ? shortened(text) : harmless(text)]),
  );
}

export function eventOf(event: Counted): LogEvent {
  settle(event);
  const { kind, count, seconds, first, last, run, longestMs, fields, line, isCoarse } = event;
  return {
    kind,
    count,
    seconds,
    first,
    last,
    run,
    longestMs,
    fields,
    text: String(line),
    ...(isCoarse && { isCoarse }),
  };
}

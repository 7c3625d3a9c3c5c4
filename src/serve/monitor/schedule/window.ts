/** When the maintenance window is open. */
import type { MaintenanceSpec } from "../../../cluster-file/maintenance.ts";
import { offsetAt } from "../../../cluster-file/time-zone.ts";
import { parseWindow } from "../../../cluster-file/window.ts";

const minuteMs = 60_000;
const dayMs = 24 * 60 * minuteMs;

/** Milliseconds; `closes` is not part of it. */
interface Span {
  readonly opens: number;
  readonly closes: number;
}

/** A zone's offsets from UTC, in milliseconds, before and after the moment `at`. They are equal if nothing changes. */
interface ClockChange {
  readonly at: number;
  readonly before: number;
  readonly after: number;
}

/**
 * The first moment from `from` on at which the window is open, in milliseconds since the epoch. The days are those on
 * which it opens; an end that is not after the start is on the next day.
 */
export function nextOpen(maintenance: MaintenanceSpec | undefined, from: number): number {
  if (maintenance?.window === undefined) return from;
  const { days, start, end } = parseWindow(maintenance.window);
  const change = clockChange(maintenance.zone, from - 2 * dayMs, from + 9 * dayMs);
  const today = Math.floor((from + offsetAt(from, maintenance.zone)) / dayMs);
  const spans = Array.from({ length: 10 }, (_, index) => (today - 1 + index) * dayMs)
    .filter((midnight) => days.includes((new Date(midnight).getUTCDay() + 6) % 7))
    .map((midnight) => ({
      opens: midnight + start * minuteMs,
      closes: midnight + end * minuteMs + (end > start ? 0 : dayMs),
    }))
    .flatMap((local) => spansOf(local, change));
  return Math.min(...spans.filter(({ closes }) => closes > from).map(({ opens }) => Math.max(opens, from)));
}

/**
 * When the zone's clocks show a time of this span. One that they skip entirely, as daylight saving time begins, is open
 * when it would have been without the change.
 */
function spansOf({ opens, closes }: Span, { at, before, after }: ClockChange): Span[] {
  const shown = [
    { opens: opens - before, closes: Math.min(closes - before, at) },
    { opens: Math.max(opens - after, at), closes: closes - after },
  ].filter((span) => span.opens < span.closes);
  return shown.length > 0 ? shown : [{ opens: opens - before, closes: closes - before }];
}

/** No zone changes its clocks twice within these few days. */
function clockChange(zone: string, from: number, to: number): ClockChange {
  const before = offsetAt(from, zone);
  const after = offsetAt(to, zone);
  let early = Math.floor(from / minuteMs);
  let late = Math.ceil(to / minuteMs);
  while (before !== after && late - early > 1) {
    const middle = Math.floor((early + late) / 2);
    if (offsetAt(middle * minuteMs, zone) === before) early = middle;
    else late = middle;
  }
  return { at: late * minuteMs, before, after };
}

/** When the maintenance window is open. */
import { weekdays, windowPattern, type MaintenanceSpec } from "../../../cluster-file/maintenance.js";

const minuteMs = 60_000;
const dayMinutes = 24 * 60;
const formats = new Map<string, Intl.DateTimeFormat>();

/**
 * The first moment from `from` on at which the window is open, in milliseconds since the epoch. The days are those on
 * which it opens; an end that is not after the start is on the next day.
 */
export function nextOpen(maintenance: MaintenanceSpec | undefined, from: number): number {
  if (maintenance?.window === undefined) return from;
  const [, days = "Mon-Sun", start = "", end = ""] = windowPattern.exec(maintenance.window) ?? [];
  const length = modulo(minutesOf(end) - minutesOf(start), dayMinutes) || dayMinutes;
  const starts = daysIn(days).map((day) => day * dayMinutes + minutesOf(start));
  for (let at = from; ;) {
    const now = minuteOfWeek(at, maintenance.zone);
    if (starts.some((one) => modulo(now - one, 7 * dayMinutes) < length)) return at;
    const left = Math.min(...starts.map((one) => modulo(one - now, 7 * dayMinutes)));
    // Advance by halves, since daylight saving time may begin before the window does.
    at += Math.ceil(left / 2) * minuteMs - (at % minuteMs);
  }
}

const modulo = (value: number, by: number): number => ((value % by) + by) % by;
const minutesOf = (time: string): number => Number(time.slice(0, 2)) * 60 + Number(time.slice(3));

const daysIn = (days: string): number[] =>
  days.split(",").flatMap((range) => {
    const [first = 0, last = first] = range.split("-").map((name) => weekdays.indexOf(name));
    return Array.from({ length: modulo(last - first, 7) + 1 }, (_, index) => (first + index) % 7);
  });

function minuteOfWeek(at: number, timeZone: string): number {
  const fields = { weekday: "short", hour: "2-digit", minute: "2-digit", hourCycle: "h23" } as const;
  const format = formats.get(timeZone) ?? new Intl.DateTimeFormat("en-US", { timeZone, ...fields });
  formats.set(timeZone, format);
  const parts = Object.fromEntries(format.formatToParts(at).map(({ type, value }) => [type, value]));
  return weekdays.indexOf(parts["weekday"] ?? "") * dayMinutes + minutesOf(`${parts["hour"]}:${parts["minute"]}`);
}

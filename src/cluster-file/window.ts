/** A maintenance window as people write it, such as `Sat, Sun 2:00-4:00`, and its one spelling in a spec. */
import { anyCase } from "./text/spelling.ts";

export const weekdays: readonly string[] = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"];

const names = "mon(day)?|tue(s|sday)?|wed(nesday)?|thu(r|rs|rsday)?|fri(day)?|sat(urday)?|sun(day)?";
const day = `(?:${anyCase(names).replaceAll("(", "(?:")})`;
const dash = "\\s?[-–]\\s?";
const range = `${day}(?:${dash}${day})?`;
const time = "(?:[01]?\\d|2[0-3]):[0-5]\\d";

/** Groups: the days, the start and the end. */
export const windowPattern: RegExp = new RegExp(
  `^(?:(${range}(?:(?:\\s?,\\s*|\\s+)${range})*)\\s+)?(${time})${dash}(${time}|24:00)$`,
);

export interface Window {
  /** The days on which it opens; Monday is 0. */
  readonly days: readonly number[];
  /** Minutes after midnight. An end that is not after the start is on the next day. */
  readonly start: number;
  readonly end: number;
}

/** @param text matches `windowPattern` */
export function parseWindow(text: string): Window {
  const [, days = "Mon-Sun", start = "", end = ""] = windowPattern.exec(windowText(text)) ?? [];
  return { days: days.split(",").flatMap(daysIn), start: minutesOf(start), end: minutesOf(end) };
}

/** For example `Sat,Sun 02:00-04:00`. A text that is not a window stays as it is. */
export function windowText(text: string): string {
  const [, days, start, end] = windowPattern.exec(text) ?? [];
  if (start === undefined || end === undefined) return text;
  const times = `${start.padStart(5, "0")}-${end.padStart(5, "0")}`;
  if (days === undefined) return times;
  const short = days
    .replace(/[a-z]+/gi, (name) => `${name.charAt(0).toUpperCase()}${name.slice(1, 3).toLowerCase()}`)
    .replace(new RegExp(dash, "g"), "-")
    .replace(/[\s,]+/g, ",");
  return `${short} ${times}`;
}

/** `9:00-5:00` may end at 17:00, or at 05:00 on the next day. */
export function mayEndInAfternoon(text: string): boolean {
  const [, , start = "", end = ""] = windowPattern.exec(text) ?? [];
  return /^[1-9]:/.test(end) && minutesOf(end) <= minutesOf(start) && minutesOf(start) < 13 * 60;
}

const minutesOf = (clock: string): number => Number(clock.slice(0, -3)) * 60 + Number(clock.slice(-2));

function daysIn(written: string): number[] {
  const [first = 0, last = first] = written.split("-").map((name) => weekdays.indexOf(name));
  return Array.from({ length: ((last - first + 7) % 7) + 1 }, (_, index) => (first + index) % 7);
}

/** Values as text. An unknown value stays undefined, which tables and lists show as "unknown". */
import { size } from "../../render/size.ts";
import { language } from "./words.ts";

let skewMs = 0;

/** Ages are measured by the server's clock, since the browser's may be wrong. */
export const setServerTime = (at: number): void => void (skewMs = at - Date.now());
export const now = (): number => Date.now() + skewMs;

export const ifKnown = <T, R>(value: T | undefined, show: (value: T) => R): R | undefined =>
  value === undefined ? undefined : show(value);

/** Keeps a number and its unit on one line. */
const unbroken = (text: string): string => text.replace(" ", "\u00a0");

export const bytes = (value: number | undefined): string | undefined => ifKnown(ifKnown(value, size), unbroken);

export const dayMs = 86_400_000;
const units = [
  ["day", dayMs],
  ["hour", 3_600_000],
  ["minute", 60_000],
  ["second", 1_000],
] as const;
const unitOf = (ms: number) => units.find(([, length]) => Math.abs(ms) >= length);

export function duration(ms: number): string {
  const [unit, length] = unitOf(ms) ?? ["millisecond", 1];
  return unbroken((ms / length).toLocaleString(language(), { style: "unit", unit, maximumFractionDigits: 1 }));
}

/** "5 minutes ago", "in 3 days". */
export function relative(at: number, style: Intl.RelativeTimeFormatStyle = "long"): string {
  const [unit, length] = unitOf(at - now()) ?? units[3];
  const numeric = unit === "second" ? "auto" : "always";
  return new Intl.RelativeTimeFormat(language(), { numeric, style }).format(Math.trunc((at - now()) / length), unit);
}

export const date = (at: number): string =>
  new Date(at).toLocaleString(language(), { dateStyle: "medium", timeStyle: "long", hourCycle: "h23" });

export const clock = (at: number): string => new Date(at).toLocaleTimeString(language(), { hourCycle: "h23" });

/** The zone of all times on the page, such as "Asia/Tokyo". */
export const zone = (): string => new Intl.DateTimeFormat().resolvedOptions().timeZone;

/** Parses and formats durations and sizes. Ambiguous forms are refused: "8G" could be 8 GB or 8 GiB. */
import { anyCase } from "./text/spelling.ts";

const number = "\\d+(?:\\.\\d+)?";

/** Patterns with their milliseconds. `M` alone is none of them: it could be a minute or a month. */
const durationUnits: readonly (readonly [pattern: string, milliseconds: number])[] = [
  [anyCase("milliseconds?|msecs?|ms"), 1],
  [anyCase("seconds?|secs?|s"), 1000],
  [`${anyCase("minutes?|mins?")}|m`, 60_000],
  [anyCase("hours?|hrs?|h"), 3_600_000],
  [anyCase("days?|d"), 86_400_000],
  [anyCase("weeks?|w"), 604_800_000],
  [anyCase("years?|y"), 31_536_000_000],
];

const durationUnit = durationUnits.map(([pattern]) => pattern).join("|");
export const durationPattern: RegExp = new RegExp(`^(?:${number}\\s?(?:${durationUnit})\\s?)+$`);
export const durationForms = "a number with a unit: 100ms, 10s, 5m, 1h, 1h30m, 90d, 52w or 10y";

/** Milliseconds; a year has 365 days. undefined when this is not a duration. */
export function parseDuration(text: string): number | undefined {
  if (!durationPattern.test(text)) return undefined;
  let total = 0;
  for (const [, amount = "", unit = ""] of text.matchAll(/([\d.]+)\s?([a-z]+)/gi)) {
    const milliseconds = durationUnits.find(([pattern]) => new RegExp(`^(?:${pattern})$`).test(unit))?.[1] ?? 0;
    const { digits, divisor } = fractionOf(amount);
    total += Number(digits * BigInt(milliseconds)) / Number(divisor);
  }
  return Number.isFinite(total) ? total : undefined;
}

/** What to write in place of a text that is not a duration; completes "expected …". */
export function expectedDuration(text: string): string {
  if (/^[\d.]+\s?M$/.test(text)) return "`m` for minutes, or days such as 30d: `M` could be minutes or months";
  if (/\d\s?mo(n|nths?)?$/i.test(text)) return "days, such as 30d: months differ in length";
  if (text.includes(" *")) return `${durationForms}; a cron expression belongs in \`backup.at\``;
  return /\d,\d/.test(text) ? `${noComma}; ${durationForms}` : durationForms;
}

const noComma = "no comma, which could mark decimals or thousands";

/** A decimal number as an exact fraction: in floating point, 4.1 × 10⁹ is not a whole number. */
function fractionOf(amount: string): { readonly digits: bigint; readonly divisor: bigint } {
  const [whole = "", decimals = ""] = amount.split(".");
  return { digits: BigInt(`${whole}${decimals}`), divisor: 10n ** BigInt(decimals.length) };
}

/** Formats milliseconds for Go's time.ParseDuration, which has no days, weeks or years. */
export function goDuration(milliseconds: number): string {
  if (milliseconds === 0) return "0s";
  for (const [unit, size] of [
    ["h", 3_600_000],
    ["m", 60_000],
    ["s", 1000],
  ] as const) {
    if (milliseconds % size === 0) return `${milliseconds / size}${unit}`;
  }
  return `${milliseconds}ms`;
}

/** In years for two or more whole years, else in days: 10y, 365d. */
export function formatDays(days: number): string {
  return days % 365 === 0 && days > 365 ? `${days / 365}y` : `${days}d`;
}

export const sizePattern: RegExp = new RegExp(`^(${number})(?:\\s?([kKmMgGtT][iI][bB]?|[kKmMgGtT]?[bB]))?$`);
export const sizeForms =
  "bytes, or a number with a unit: 512MiB or 8GiB (powers of 1024), 512MB or 8GB (powers of 1000)";

const sizeUnits = {
  KiB: 2 ** 10,
  MiB: 2 ** 20,
  GiB: 2 ** 30,
  TiB: 2 ** 40,
} as const;

/** Bytes, rounded down. undefined when this is not a size, a fraction written in bytes, or too large to be exact. */
export function parseSize(text: string): number | undefined {
  const [, amount, unit = "B"] = sizePattern.exec(text) ?? [];
  if (amount === undefined) return undefined;
  const power = "bkmgt".indexOf(unit.charAt(0).toLowerCase());
  const { digits, divisor } = fractionOf(amount);
  if (power === 0 && digits % divisor !== 0n) return undefined;
  const bytes = Number((digits * (/i/i.test(unit) ? 1024n : 1000n) ** BigInt(power)) / divisor);
  return Number.isSafeInteger(bytes) ? bytes : undefined;
}

/** What to write in place of a text that is not a size; completes "expected …". */
export function expectedSize(text: string): string {
  const [, amount, letter] = /^([\d.]+)\s?([kmgt])$/i.exec(text) ?? [];
  if (letter === undefined) return /\d,\d/.test(text) ? `${noComma}; ${sizeForms}` : sizeForms;
  const start = `${amount}${letter.toUpperCase()}`;
  return `${start}iB (powers of 1024) or ${start}B (powers of 1000): \`${letter}\` alone could be either`;
}

/** The largest unit that divides the size evenly, for example 8GiB. */
export function formatSize(bytes: number): string {
  if (bytes === 0) return "0";
  for (const unit of ["TiB", "GiB", "MiB", "KiB"] as const)
    if (bytes % sizeUnits[unit] === 0) return `${bytes / sizeUnits[unit]}${unit}`;
  return String(bytes);
}

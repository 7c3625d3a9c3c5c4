import type { Percentiles } from "./measurement.js";

/** To a microsecond. @returns undefined when there are no samples */
export function percentilesOf(tookMs: readonly number[]): Percentiles | undefined {
  if (tookMs.length === 0) return undefined;
  const sorted = tookMs.toSorted((one, other) => one - other);
  const at = (percent: number): number =>
    Math.round((sorted[Math.ceil((sorted.length * percent) / 100) - 1] ?? 0) * 1_000) / 1_000;
  return { samples: sorted.length, p50Ms: at(50), p90Ms: at(90), p99Ms: at(99), maxMs: at(100) };
}

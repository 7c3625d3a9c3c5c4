/** Where a time axis has its labels. */
export const minuteMs = 60_000;
export const dayMs = 86_400_000;

const times = (unitMs: number, counts: readonly number[]): number[] => counts.map((count) => count * unitMs);

/** No step is more than twice the one before. uPlot's own go from one minute to five, which can leave an axis bare. */
export const timeSteps: number[] = [
  ...times(1_000, [1, 2, 3, 5, 10, 15, 30]),
  ...times(minuteMs, [1, 2, 3, 5, 10, 15, 30, 60, 120, 180, 360, 720]),
  ...times(dayMs, [1, 2, 4, 7, 14, 21, 30, 60, 90, 180, 365, 730]),
];

/** So many labels fit on a phone. */
const mostTicks = 5;
/** A label nearer to an end than this share of the axis would stick out. */
const margin = 0.05;

const toClock = (at: number): number => at - new Date(at).getTimezoneOffset() * minuteMs;
/** A time without a zone is parsed as a local one. */
const fromClock = (shown: number): number => Date.parse(new Date(shown).toISOString().slice(0, -1));

/** Round times at equal steps of the local clock, in milliseconds since the epoch. */
export function ticksBetween(from: number, to: number): { stepMs: number; ticks: number[] } {
  const leastMs = (to - from) / mostTicks;
  const stepMs = timeSteps.find((ms) => ms >= leastMs) ?? Math.ceil(leastMs / dayMs) * dayMs;
  const marginMs = margin * (to - from);
  const first = Math.ceil(toClock(from + marginMs) / stepMs);
  const ticks = Array.from({ length: mostTicks }, (_, index) => fromClock((first + index) * stepMs));
  return { stepMs, ticks: [...new Set(ticks)].filter((at) => at >= from && at <= to - marginMs) };
}

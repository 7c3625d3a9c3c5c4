/**
 * Rates, increases and quantiles from two readings of a member's metrics. Pure. A name is given with its prefix, such
 * as "etcd_server_proposals_pending". The series of a name that have the given labels are summed. undefined is unknown.
 */
import type { MetricsEvidence, MetricsReading } from "../evidence/api-evidence.ts";

export type Labels = Readonly<Record<string, string>>;

export interface Series {
  readonly labels: Labels;
  readonly value: number;
}

/** Durations are in seconds, as etcd reports them. */
export interface Histogram {
  readonly count: number;
  readonly sum: number;
  /** Ascending and cumulative. The last bound is Infinity. */
  readonly buckets: readonly { readonly atMost: number; readonly count: number }[];
}

/** Buckets tell only between which bounds a quantile lies. */
export interface Bounds {
  readonly above: number;
  readonly atMost: number;
}

type Metrics = MetricsEvidence | undefined;

export const latestReading = (metrics: Metrics): MetricsReading | undefined => metrics?.second ?? metrics?.first;

export function seriesOf(reading: MetricsReading | undefined, name: string, wanted: Labels = {}): Series[] {
  const named = reading && indexOf(reading).get(name);
  if (named === undefined) return [];
  named.parsed ??= named.written.map(([series, value]) => ({ labels: labelsIn(series), value }));
  const demands = Object.entries(wanted);
  return named.parsed.filter(({ labels }) => demands.every(([label, value]) => labels[label] === value));
}

/** The series of one name. Most names are never asked for, so their labels are parsed only on demand. */
interface Named {
  readonly written: [series: string, value: number][];
  parsed?: readonly Series[];
}

/** The judges ask each reading hundreds of times. A reading never changes, and its index goes with it. */
const indexes = new WeakMap<MetricsReading, ReadonlyMap<string, Named>>();

function indexOf(reading: MetricsReading): ReadonlyMap<string, Named> {
  const known = indexes.get(reading);
  if (known !== undefined) return known;
  const index = new Map<string, Named>();
  for (const entry of Object.entries(reading.values)) {
    const [name = ""] = entry[0].split("{", 1);
    const named = index.get(name) ?? { written: [] };
    named.written.push(entry);
    index.set(name, named);
  }
  indexes.set(reading, index);
  return index;
}

const labelsIn = (series: string): Labels =>
  Object.fromEntries(
    [...series.matchAll(/[{,](\w+)="((?:[^"\\]|\\.)*)"/g)].map(([, label = "", value = ""]) => [label, value]),
  );

export function valueIn(reading: MetricsReading | undefined, name: string, labels?: Labels): number | undefined {
  const all = seriesOf(reading, name, labels);
  return all.length === 0 ? undefined : all.reduce((sum, { value }) => sum + value, 0);
}

/** A gauge now, or a counter since the start of the process. */
export const latestValue = (metrics: Metrics, name: string, labels?: Labels): number | undefined =>
  valueIn(latestReading(metrics), name, labels);

export function intervalMs(metrics: Metrics): number | undefined {
  if (metrics?.second === undefined || metrics.second.at <= metrics.first.at) return undefined;
  return metrics.second.at - metrics.first.at;
}

/** From the first reading to the second. A series that only the second has began at 0. */
export function increase(metrics: Metrics, name: string, labels?: Labels): number | undefined {
  const after = valueIn(metrics?.second, name, labels);
  return after === undefined ? undefined : after - (valueIn(metrics?.first, name, labels) ?? 0);
}

export function ratePerSecond(metrics: Metrics, name: string, labels?: Labels): number | undefined {
  const gained = increase(metrics, name, labels);
  const interval = intervalMs(metrics);
  return gained === undefined || interval === undefined ? undefined : (gained * 1000) / interval;
}

/** @param name without "_bucket" */
export const histogramSinceStart = (metrics: Metrics, name: string, labels?: Labels): Histogram | undefined =>
  histogramIn(latestReading(metrics), name, labels);

/** What was observed between the two readings. @param name without "_bucket" */
export function histogramOfInterval(metrics: Metrics, name: string, labels?: Labels): Histogram | undefined {
  const after = histogramIn(metrics?.second, name, labels);
  const before = histogramIn(metrics?.first, name, labels);
  if (after === undefined || before === undefined) return after;
  const earlier = new Map(before.buckets.map(({ atMost, count }) => [atMost, count]));
  return {
    count: after.count - before.count,
    sum: after.sum - before.sum,
    buckets: after.buckets.map(({ atMost, count }) => ({ atMost, count: count - (earlier.get(atMost) ?? 0) })),
  };
}

export function histogramIn(reading: MetricsReading | undefined, name: string, labels?: Labels): Histogram | undefined {
  const counts = new Map<number, number>();
  for (const series of seriesOf(reading, `${name}_bucket`, labels)) {
    const atMost = series.labels["le"] === "+Inf" ? Infinity : Number(series.labels["le"]);
    counts.set(atMost, (counts.get(atMost) ?? 0) + series.value);
  }
  const count = counts.get(Infinity);
  if (count === undefined) return undefined;
  const buckets = [...counts].map(([atMost, upTo]) => ({ atMost, count: upTo })).sort((a, b) => a.atMost - b.atMost);
  return { count, sum: valueIn(reading, `${name}_sum`, labels) ?? 0, buckets };
}

/** @param quantile from 0 to 1 @returns undefined without samples */
export function quantileBounds(histogram: Histogram | undefined, quantile: number): Bounds | undefined {
  if (histogram === undefined || histogram.count <= 0) return undefined;
  const rank = Math.max(1, quantile * histogram.count);
  const index = histogram.buckets.findIndex(({ count }) => count >= rank);
  return { above: histogram.buckets[index - 1]?.atMost ?? 0, atMost: histogram.buckets[index]?.atMost ?? Infinity };
}

/** The samples that are known to be above the limit: those of a bucket that begins below it do not count. */
export function countAbove(histogram: Histogram, limit: number): number {
  return histogram.count - (histogram.buckets.find(({ atMost }) => atMost >= limit)?.count ?? histogram.count);
}

export const meanOf = (histogram: Histogram | undefined): number | undefined =>
  histogram === undefined || histogram.count <= 0 ? undefined : histogram.sum / histogram.count;

/** One chart for each kind of event in the logs, all with the same time axis. */
import type { ClusterEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import type { LogEvent } from "../../engine/diagnosis/evidence/log-evidence.ts";
import { everyPattern } from "../../engine/diagnosis/evidence/log/every-pattern.ts";
import type { ChartSeries } from "../chart-data.ts";
import { chart, type Markup } from "./markup.ts";

const periods = 24;
const shortestPeriodMs = 1_000;
const mostCharts = 9;

interface Labelled {
  readonly member: string;
  readonly label: string;
  readonly count: number;
  readonly first: number;
  readonly last: number;
}

function labelled(member: string, { kind, count, first, last }: LogEvent): Labelled[] {
  const label = everyPattern.find((pattern) => pattern.kind === kind && pattern.label !== undefined)?.label;
  return label === undefined || first === undefined ? [] : [{ member, label, count, first, last: last ?? first }];
}

export function eventCharts({ members }: ClusterEvidence): Markup[] {
  const events = members.flatMap(({ name, log }) => log?.events.flatMap((event) => labelled(name, event)) ?? []);
  const from = events.reduce((earliest, { first }) => Math.min(earliest, first), Infinity);
  const end = events.reduce((latest, { last }) => Math.max(latest, last), -Infinity);
  const periodMs = Math.max(shortestPeriodMs, Math.ceil((end + 1 - from) / periods));
  const at = Array.from({ length: periods }, (_, index) => from + (index + 0.5) * periodMs);
  const x = { at, from, to: from + periods * periodMs, isUtc: true };
  const latestFirst = new Set(events.toSorted((a, b) => b.last - a.last).map(({ label }) => label));
  return [...latestFirst].slice(0, mostCharts).map((label) => {
    const series = members.flatMap(({ name }, colour): ChartSeries[] => {
      const own = events.filter((event) => event.member === name && event.label === label);
      return own.length === 0 ? [] : [{ name, values: countsOf(own, from, periodMs), look: "bars", colour }];
    });
    return chart(label, "(log lines)", { unit: "count", x, series });
  });
}

/** Only the first and the last of an event's lines have a known time. Those between are spread evenly. */
function countsOf(events: readonly Labelled[], from: number, periodMs: number): number[] {
  const before = ({ count, first, last }: Labelled, at: number): number => {
    if (at <= first) return 0;
    return at > last ? count : Math.ceil(((count - 1) * (at - first)) / (last - first));
  };
  const allBefore = (period: number): number =>
    events.reduce((sum, event) => sum + before(event, from + period * periodMs), 0);
  return Array.from({ length: periods }, (_, period) => allBefore(period + 1) - allBefore(period));
}

/** How long the disks and the network took, by member. */
import { html } from "hono/html";
import {
  histogramOfInterval,
  histogramSinceStart,
  intervalMs,
  quantileBounds,
  type Histogram,
} from "../../engine/diagnosis/judges/metrics.ts";
import type { ClusterEvidence, MemberEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import type { ChartSeries } from "../chart-data.ts";
import { card, chart, charts, remark, table, type Content, type Markup } from "./markup.ts";

type Measure = (member: MemberEvidence) => Histogram | undefined;

const measures: Readonly<Record<string, Measure>> = {
  "Log sync (fsync)": ({ metrics }) => histogramOfInterval(metrics, "etcd_disk_wal_fsync_duration_seconds"),
  "Database commit": ({ metrics }) => histogramOfInterval(metrics, "etcd_disk_backend_commit_duration_seconds"),
  "Round trip to peers": ({ metrics }) => histogramSinceStart(metrics, "etcd_network_peer_round_trip_time_seconds"),
};

const fewestBuckets = 5;

const secondsText = (seconds: number): string =>
  seconds < 1 ? `${Number((seconds * 1000).toPrecision(3))} ms` : `${Number(seconds.toPrecision(2))} s`;

export function latencyCard({ members }: ClusterEvidence): Content {
  const sampled = members.filter(({ metrics }) => intervalMs(metrics) !== undefined);
  if (sampled.length === 0) return undefined;
  const seconds = Math.max(...sampled.map(({ metrics }) => intervalMs(metrics) ?? 0)) / 1000;
  const columns = Object.entries(measures).map(([title, measure]) => {
    return [title, (member: MemberEvidence) => percentileText(measure(member))] as const;
  });
  return card(
    "Latency",
    remark(`Between two readings of the metrics, ${secondsText(seconds)} apart.`),
    remark("etcd measures round trips only every 30 s, so these are all since the start of each member."),
    charts(Object.entries(measures).map(([title, measure]) => distribution(title, measure, sampled))),
    table<MemberEvidence>(sampled, { "99th percentile": ({ name }) => name, ...Object.fromEntries(columns) }),
  );
}

function percentileText(histogram: Histogram | undefined): string | undefined {
  const bounds = quantileBounds(histogram, 0.99);
  if (bounds === undefined) return histogram && "no calls";
  const bound = bounds.atMost === Infinity ? `> ${secondsText(bounds.above)}` : `≤ ${secondsText(bounds.atMost)}`;
  return `${bound} (n = ${histogram?.count})`;
}

function distribution(title: string, measure: Measure, members: readonly MemberEvidence[]): Markup {
  const counts = members.map((member) => countsByBound(measure(member)));
  const all = [...new Set(counts.flatMap((one) => [...one.keys()]))].sort((a, b) => a - b);
  const isUsed = (bound: number): boolean => counts.some((one) => (one.get(bound) ?? 0) > 0);
  if (!all.some(isUsed))
    return html`<figure>
      <figcaption><b>${title}</b></figcaption>
      <p class="dim empty">No calls were measured.</p>
    </figure>`;
  const first = Math.max(0, all.findIndex(isUsed) - 1);
  const bounds = all.slice(first, Math.max(first + fewestBuckets, all.findLastIndex(isUsed) + 1));
  const series = members.map(({ name }, colour): ChartSeries => {
    return { name, values: bounds.map((bound) => counts[colour]?.get(bound) ?? null), look: "bars", colour };
  });
  const names = bounds.map((bound) => (bound === Infinity ? "longer" : secondsText(bound)));
  return chart(title, "calls, by upper bound", { unit: "count", x: { names }, series });
}

/** etcd's buckets are cumulative; these are not. */
function countsByBound(histogram: Histogram | undefined): Map<number, number> {
  const buckets = histogram?.buckets ?? [];
  return new Map(buckets.map(({ atMost, count }, index) => [atMost, count - (buckets[index - 1]?.count ?? 0)]));
}

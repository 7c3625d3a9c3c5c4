/** The text that `quorate serve` answers with at /metrics. */
import { isOutage } from "../outage.ts";
import type { ClusterState } from "../state.ts";
import { labelled, ofCluster, oneOf, seconds, type Metric } from "./metric.ts";
import { dataMetrics } from "./of-data.ts";
import { healingMetrics } from "./of-healing.ts";
import { hostMetrics } from "./of-hosts.ts";
import { memberMetrics } from "./of-members.ts";

export const metricsContentType = "text/plain; version=0.0.4; charset=utf-8";

export const metrics: readonly Metric[] = [
  labelled("health", "1 for the state that the cluster is in; down also when no member responds.", (state) =>
    oneOf("state", ["healthy", "degraded", "down", "unknown"], isOutage(state) ? "down" : state.health),
  ),
  ofCluster("leader_changes_total", "Changes of the leader that were observed.", ({ leaderChanges }) => leaderChanges),
  ...memberMetrics,
  ...hostMetrics,
  ...dataMetrics,
  ...healingMetrics,
  labelled("schedule_succeeded", "Whether the last scheduled run succeeded.", ({ schedules }) =>
    schedules.map(({ job, last }) => [{ task: job }, last?.ok]),
  ),
  ofCluster("file_problems", "Problems that make the cluster file unusable.", (state) => state.fileProblems.length),
  ofCluster("serve_active", "Whether this process runs the schedules.", ({ duty }) => duty.role === "active"),
  labelled("observation_timestamp_seconds", "When the source was last observed.", ({ observed }) =>
    Object.entries(observed).map(([source, { at }]) => [{ source }, seconds(at)]),
  ),
  labelled("observation_stale", "Whether that is too long ago.", ({ observed }) =>
    Object.entries(observed).map(([source, { at, error, stale }]) => [
      { source },
      // A source that was never tried, such as backups that the cluster file does not have, is not late.
      (at ?? error) === undefined ? undefined : stale,
    ]),
  ),
];

/**
 * @param now milliseconds since the epoch, for ages
 * @returns Prometheus' text format; every sample has the label `cluster`
 */
export const metricsText = (states: readonly ClusterState[], now = Date.now()): string =>
  metrics.map((metric) => familyText(metric, states, now)).join("");

function familyText({ name, help, samples }: Metric, states: readonly ClusterState[], now: number): string {
  // By labels, since two entries of a member list may have the same name, and a series must not be repeated.
  const lines = new Map<string, string>();
  for (const state of states)
    for (const [labels, value] of samples(state, now)) {
      const pairs = Object.entries({ cluster: state.id, ...labels }).map(([key, text]) => `${key}="${escaped(text)}"`);
      const series = `quorate_${name}{${pairs.join(",")}}`;
      if (Number.isFinite(Number(value)) && !lines.has(series)) lines.set(series, `${series} ${Number(value)}\n`);
    }
  const type = name.endsWith("_total") ? "counter" : "gauge";
  return `# HELP quorate_${name} ${help}\n# TYPE quorate_${name} ${type}\n${[...lines.values()].join("")}`;
}

const escaped = (text: string): string => text.replaceAll(/["\\]/g, "\\$&").replaceAll(/\p{Cc}/gu, " ");

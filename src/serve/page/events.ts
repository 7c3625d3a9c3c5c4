/** What happened to a cluster within a period: the marks of its charts. */
import type { ChartMark, ClusterState, History } from "../web/protocol.ts";

export interface ClusterEvent extends ChartMark {
  /** An alert's message, or a run's command; absent for an election. */
  readonly text?: string;
  readonly run?: string;
}

type Sources = Pick<ClusterState, "alerts" | "pastAlerts" | "runs">;

/** Newest first. What still lasts reaches to `to`. An election is named `election`. */
export function eventsOf(cluster: Sources, history: History, from: number, to: number): ClusterEvent[] {
  const alerts = [...cluster.alerts.map((alert) => ({ ...alert, until: to })), ...(cluster.pastAlerts ?? [])];
  const events: ClusterEvent[] = electionsIn(history).map((at) => ({ kind: "election", name: "election", from: at }));
  for (const { kind, since, until, message } of alerts)
    events.push({ kind: "alert", name: kind, from: since, to: until, text: message });
  for (const { run, at, command, outcome, milliseconds = 0 } of cluster.runs) {
    const end = outcome === "running" ? to : at + milliseconds;
    events.push({ kind: "run", name: command, from: at, to: end, text: command, run });
  }
  return events.filter((event) => event.from <= to && (event.to ?? event.from) >= from).sort((a, b) => b.from - a.from);
}

/** The times at which another leader was first seen. */
function electionsIn({ at, leaderChanges }: History): number[] {
  let before: number | undefined;
  return at.filter((_, index) => {
    const count = leaderChanges[index] ?? before;
    const hasGrown = before !== undefined && count !== undefined && count > before;
    before = count;
    return hasGrown;
  });
}

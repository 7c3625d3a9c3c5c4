/** `quorate serve` itself: while it fails, the rules on its metrics are silent. */
import { perCluster, when, type AlertRule } from "../rule.ts";

const up = 'up{job="quorate"}';

export const serveRules: readonly AlertRule[] = [
  {
    ...{ alert: "QuorateServeDown", severity: "critical", minutes: 5 },
    expr: `absent(${up} == 1)`,
    fires: { [up]: 0 },
    quiet: [{ [up]: 1 }],
    ofNoCluster: true,
    summary: "Prometheus cannot scrape any quorate serve",
    runbook:
      "Schedules and notifications may have stopped. Start `quorate serve` or its unit. If it runs, the page " +
      "Targets of Prometheus shows whether the address, the token or the certificate is wrong.",
  },
  {
    ...{ alert: "QuorateObservationStale", severity: "warning", minutes: 10 },
    expr: "min by (cluster, source) (quorate_observation_stale) == 1",
    fires: { quorate_observation_stale: 1 },
    quiet: [{ quorate_observation_stale: 0 }],
    summary: "the observation of <source> is out of date",
    runbook: "Other alerts may be missing. Read the log of `quorate serve`, and run `quorate status` as its user.",
  },
  {
    ...{ alert: "QuorateHealthUnknown", severity: "warning", minutes: 10 },
    ...when(perCluster, 'quorate_health{state="unknown"}', "== 1", 1, 0),
    summary: "quorate cannot determine whether the cluster serves",
    runbook: "Run `quorate health` as the user of `quorate serve`. Its client certificate may be missing or refused.",
  },
  {
    ...{ alert: "QuorateScheduleFailing", severity: "warning", minutes: 30 },
    expr: "max by (cluster, task) (quorate_schedule_succeeded) == 0",
    fires: { quorate_schedule_succeeded: 0 },
    quiet: [{ quorate_schedule_succeeded: 1 }],
    summary: "the last scheduled <task> failed",
    runbook: "Run `quorate log`, and `quorate log RUN` for the failure.",
  },
  {
    ...{ alert: "QuorateFileUnusable", severity: "warning", minutes: 15 },
    ...when(perCluster, "quorate_file_problems", "> 0", 1, 0),
    summary: "the cluster file has errors, so no schedule runs",
    runbook: "Run `quorate plan`, which prints each error with its line.",
  },
  {
    alert: "QuorateHealingNeedsPerson",
    severity: "warning",
    minutes: 5,
    ...when(perCluster, "quorate_healing_needs_person", "== 1", 1, 0),
    summary: "healing has left a failure to a person",
    runbook: "The page and `quorate log` have the reason. Run `quorate doctor` for the cause and its repair.",
  },
  {
    alert: "QuorateSpareUnusable",
    severity: "warning",
    minutes: 30,
    expr: "min by (cluster, spare) (quorate_spare_usable) == 0",
    fires: { quorate_spare_usable: 0 },
    quiet: [{ quorate_spare_usable: 1 }],
    summary: "the spare <spare> cannot replace a member",
    runbook: "The page and the log of `quorate serve` say why. The check is repeated every 10 minutes until it passes.",
  },
];

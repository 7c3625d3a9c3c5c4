/** A Grafana board for all clusters, with variables for the data source and the cluster. */
import { etcd, percentile, perCluster, perMember } from "../prometheus/rule.ts";

interface BoardPanel {
  readonly title: string;
  readonly expr: string;
  /** Grafana's ID of a unit. */
  readonly unit?: string;
  /** The label that names a series. A figure with a label shows the label's value instead of a number. */
  readonly label?: string;
}

const chosen = 'cluster="$cluster"';
const own = (name: string): string => `quorate_${name}{${chosen}}`;
const figure = (title: string, name: string, unit = "none"): BoardPanel => ({
  title,
  unit,
  expr: perCluster(own(name)),
});
const word = (title: string, name: string, label: string): BoardPanel => ({
  title,
  label,
  expr: `max by (${label}) (${own(name)}) == 1`,
});
const chart = (title: string, expr: string, unit = "short"): BoardPanel => ({ title, unit, expr: perMember(expr) });

/** What the Grafana board shows. */
const figures: readonly BoardPanel[] = [
  word("Health", "health", "state"),
  figure("Quorum margin", "quorum_margin"),
  figure("Members with an alarm", "alarms"),
  figure("Hashes agree", "hashes_agree", "bool_yes_no"),
  figure("Pending steps", "plan_steps"),
  { title: "Next certificate expiry", unit: "s", expr: `min(${own("certificate_expiry_timestamp_seconds")}) - time()` },
  figure("Backup age", "backup_age_seconds", "s"),
  { title: "Since the last test restore", unit: "s", expr: `time() - max(${own("restore_proof_timestamp_seconds")})` },
  figure("Time to restore", "restore_rto_seconds", "s"),
  figure("Archive lag", "archive_lag_seconds", "s"),
  word("Last drill", "drill_verdict", "verdict"),
  figure("Known-bad version", "member_version_known_bad", "bool_yes_no"),
];

const charts: readonly BoardPanel[] = [
  chart("Scraped", etcd("up", chosen)),
  chart("Leader", etcd("etcd_server_is_leader", chosen)),
  { title: "Firing alerts", label: "alertname", expr: `count by (alertname) (ALERTS{alertstate="firing",${chosen}})` },
  chart("Linearizable read", own("member_read_seconds"), "s"),
  chart("Committed proposals", `rate(${etcd("etcd_server_proposals_committed_total", chosen)}[5m])`, "ops"),
  chart("Lag in entries", own("member_lag_entries")),
  chart("Sync of the log, p99", percentile("etcd_disk_wal_fsync_duration_seconds", chosen), "s"),
  chart("Commit to the database, p99", percentile("etcd_disk_backend_commit_duration_seconds", chosen), "s"),
  chart("Round trip to peers, p99", percentile("etcd_network_peer_round_trip_time_seconds", chosen), "s"),
  chart("Database size", etcd("etcd_mvcc_db_total_size_in_bytes", chosen), "bytes"),
  chart("Share in use", own("member_db_in_use_ratio"), "percentunit"),
  chart("Share of the quota", `${own("member_db_size_bytes")} / ${own("member_db_quota_bytes")}`, "percentunit"),
  chart("Memory of etcd", etcd("process_resident_memory_bytes", chosen), "bytes"),
  chart("Free disk space", own("host_disk_free_bytes"), "bytes"),
  chart("Restarts in an hour", `increase(${own("member_restarts_total")}[1h])`),
];

const datasource = { type: "prometheus", uid: "${datasource}" };

/** Grafana's grid has 24 columns. */
const cell = (index: number, w: number, h: number, top: number): object => ({
  ...{ w, h, x: (index * w) % 24, y: top + Math.floor((index * w) / 24) * h },
});

const stat = ({ title, expr, unit, label }: BoardPanel, index: number): object => ({
  ...{ type: "stat", title, gridPos: cell(index, 4, 4, 0) },
  // An instant query, so that an old value is not shown as the present one.
  targets: [{ refId: "A", expr, instant: true, legendFormat: label && `{{${label}}}` }],
  fieldConfig: { defaults: { unit, noValue: "unknown" }, overrides: [] },
  options: {
    ...{ colorMode: "none", graphMode: "none", textMode: label === undefined ? "value" : "name" },
    reduceOptions: { calcs: ["lastNotNull"] },
  },
});

const timeSeries = ({ title, expr, unit, label = "member" }: BoardPanel, index: number): object => ({
  ...{ type: "timeseries", title, gridPos: cell(index, 8, 7, Math.ceil(figures.length / 6) * 4) },
  targets: [{ refId: "A", expr, legendFormat: `{{${label}}}` }],
  fieldConfig: { defaults: { unit, min: 0 }, overrides: [] },
});

export const grafanaBoard = (description: string): object => ({
  ...{ description, uid: "quorate-etcd", title: "etcd (quorate)", tags: ["etcd", "quorate"], schemaVersion: 39 },
  ...{ refresh: "30s", time: { from: "now-6h", to: "now" }, graphTooltip: 1 },
  templating: {
    list: [
      { type: "datasource", name: "datasource", label: "Prometheus", query: "prometheus" },
      {
        ...{ type: "query", name: "cluster", label: "Cluster", datasource, refresh: 2, sort: 1 },
        query: 'label_values({__name__=~"up|quorate_health",job=~"etcd|quorate"}, cluster)',
      },
    ],
  },
  panels: [...figures.map(stat), ...charts.map(timeSeries)].map((one, index) => ({
    id: index + 1,
    datasource,
    ...one,
  })),
});

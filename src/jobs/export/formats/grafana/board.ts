/** A Grafana board for all clusters, with variables for the data source and the cluster. */
import { charts, figures, type BoardPanel } from "./panels.js";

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

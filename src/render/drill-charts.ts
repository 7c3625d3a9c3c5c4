/** The charts of a drill, for its HTML report and for the page of `serve`. */
import type { DrillMark, DrillTimeline } from "../adapters/records/drill-report.ts";
import type { ChartMark, DrillCharts, TimeAxis } from "./chart-data.ts";

/** A fault looks like an alert, and its repair like a run. */
export const markLooks: Readonly<Record<DrillMark["kind"], ChartMark["kind"]>> = {
  fault: "alert",
  election: "election",
  repair: "run",
};

export function drillCharts(timeline: DrillTimeline, isUtc: boolean): DrillCharts {
  const { startedAt, stepMs, writes, slowestWriteMs, slowestReadMs } = timeline;
  const marks = timeline.marks.map(({ kind, name, from, to }): ChartMark => ({
    kind: markLooks[kind],
    name,
    from: startedAt + from,
    ...(to !== undefined && { to: startedAt + to }),
  }));
  const at = writes.map((_, index) => startedAt + (index + 0.5) * stepMs);
  const x: TimeAxis = { at, from: startedAt, to: startedAt + writes.length * stepMs, isUtc, marks };
  const rates = writes.map((count) => (count * 1_000) / stepMs);
  return {
    latency: {
      unit: "ms",
      showsPeaks: true,
      x,
      series: [
        { name: "write", values: slowestWriteMs, look: "line", colour: 0 },
        { name: "read", values: slowestReadMs, look: "line", colour: 1 },
      ],
    },
    writes: { unit: "perSecond", x, series: [{ name: "writes", values: rates, look: "bars", colour: 0 }] },
  };
}

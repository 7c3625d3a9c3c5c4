/** A history as the few values that its charts need. Pure. */
import type { DrillMark, DrillTimeline } from "../../adapters/records/drill-report.js";
import { witnessName, type History, type Read, type Write } from "./history.js";

const shortestStepMs = 500;
/** A report stays at a few kilobytes, however long a repair takes. */
const mostSteps = 120;

export function timelineOf(history: History, marks: readonly DrillMark[]): DrillTimeline {
  const stepMs = Math.max(1, Math.ceil(history.endedAt / mostSteps / shortestStepMs)) * shortestStepMs;
  const steps = Math.floor(history.endedAt / stepMs);
  function byStep(operations: readonly (Read | Write)[]): number[][] {
    const latencies = Array.from({ length: steps }, (): number[] => []);
    for (const { client, invoked, returned, failure } of operations)
      if (failure === undefined && client !== witnessName)
        latencies[Math.floor(returned / stepMs)]?.push(returned - invoked);
    return latencies;
  }
  const slowest = (latencies: readonly number[]): number | null =>
    latencies.length === 0 ? null : Math.ceil(Math.max(...latencies));
  const writes = byStep(history.writes);
  return {
    startedAt: Date.parse(history.startedAt),
    stepMs,
    writes: writes.map(({ length }) => length),
    slowestWriteMs: writes.map(slowest),
    slowestReadMs: byStep(history.reads).map(slowest),
    marks: marks
      .map(({ from, to, ...mark }) => ({ ...mark, from: Math.round(from), to: to && Math.round(to) }))
      .toSorted((one, other) => one.from - other.from),
  };
}

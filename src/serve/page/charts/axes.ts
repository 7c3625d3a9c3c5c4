/** The scales of a chart. Values always start at zero. */
import type uPlot from "uplot";
import type { ChartData, TimeAxis } from "../../web/protocol.ts";
import { resolve } from "./colours.ts";
import { dayMs, minuteMs, timeSteps } from "./ticks.ts";
import { units } from "./units.ts";

/** A step is then at most half of the span, so that the axis has two times at least. */
const timeSpace: uPlot.Axis.Space = (_plot, _axis, _from, _to, width) => Math.min(64, width / 4);

const style: uPlot.Axis = {
  font: "12px system-ui, sans-serif",
  stroke: ({ root }) => resolve("var(--dim)", root),
  grid: { width: 1, stroke: ({ root }) => resolve("var(--line)", root) },
  ticks: { show: false },
};

export const placesOf = ({ x }: ChartData): number[] => ("at" in x ? [...x.at] : x.names.map((_, index) => index));

export function timeText({ isUtc }: TimeAxis, at: number, parts: Intl.DateTimeFormatOptions): string {
  const zone = isUtc ? { timeZone: "UTC" } : {};
  return new Date(at).toLocaleString(document.documentElement.lang, { hourCycle: "h23", ...parts, ...zone });
}

function markParts({ from, to }: TimeAxis, stepMs: number): Intl.DateTimeFormatOptions {
  if (stepMs >= dayMs) return { month: "short", day: "numeric" };
  if (to - from > dayMs) return { weekday: "short", hour: "2-digit", minute: "2-digit" };
  return { timeStyle: stepMs < minuteMs ? "medium" : "short" };
}

/** @param current the data that is shown now, which changes while the chart lives */
export function axesOf(current: () => ChartData): uPlot.Axis[] {
  const { x, unit } = current();
  const marks: uPlot.Axis.Values = (_plot, places, _axis, _space, step) => {
    const { x: now } = current();
    return places.map((place) => ("at" in now ? timeText(now, place, markParts(now, step)) : (now.names[place] ?? "")));
  };
  const names: uPlot.Axis = { incrs: units.count.steps, grid: { show: false }, space: 52 };
  // Times with seconds fit side by side on a phone.
  const clock: uPlot.Axis = { incrs: timeSteps, space: timeSpace, font: "11px system-ui, sans-serif" };
  return [
    { ...style, size: 30, gap: 9, values: marks, ...("names" in x ? names : clock) },
    {
      ...style,
      size: 62,
      space: 26,
      incrs: units[unit].steps,
      values: (_plot, values) => values.map((value) => units[unit].text(value)),
    },
  ];
}

export function scalesOf(current: () => ChartData): uPlot.Scales {
  const range = (): uPlot.Range.MinMax => {
    const { x } = current();
    return "at" in x ? [x.from, x.to] : [-0.5, x.names.length - 0.5];
  };
  return {
    x: { time: "at" in current().x, range },
    y: { range: (_plot, _lowest, highest) => [0, (highest || 1) * 1.1] },
  };
}

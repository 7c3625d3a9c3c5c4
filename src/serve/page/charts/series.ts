/** The lines and bars of a chart, and their rows in the legend. */
import uPlot from "uplot";
import type { ChartData, ChartSeries } from "../../web/protocol.ts";
import { timeText } from "./axes.ts";
import { resolve, variableOf } from "./colours.ts";
import { marksAt } from "./marks.ts";
import { units } from "./units.ts";

/** Lines differ by more than their colour, and those that coincide stay visible. */
const dashes = [[], [7, 4], [2, 3], [10, 3, 2, 3], [4, 7]];
/** The share of the distance between two places that their bars fill. */
const barsWidth = 0.72;
const outlineWidth = 0.84;

export function seriesOf(current: () => ChartData): uPlot.Series[] {
  const place: uPlot.Series.Value = (plot, value, _series, index) => {
    const { x } = current();
    if (index === null) return "";
    if ("names" in x) return x.names[index] ?? "";
    return [timeText(x, value, { timeStyle: "medium" }), ...marksAt(current(), plot.data[0], index)].join(" · ");
  };
  return [{ label: " ", value: place }, ...current().series.map((series) => oneSeries(series, current()))];
}

function oneSeries(series: ChartSeries, { x, unit, showsPeaks, series: all }: ChartData): uPlot.Series {
  const colour = ({ root }: uPlot): string => resolve(variableOf(series), root);
  const text: uPlot.Series.Value = (plot, value, own, index) => {
    if (index === null && showsPeaks === true) {
      const known = Array.from(plot.data[own] ?? []).filter((one) => typeof one === "number");
      return known.length === 0 ? "–" : units[unit].text(Math.max(...known));
    }
    // Without a pointer on the chart, a line has its newest value.
    const isNewest = index === null && series.look !== "bars" && "at" in x;
    if (index === null && !isNewest) return "";
    const shown = isNewest ? plot.data[own]?.at(-1) : value;
    return typeof shown === "number" ? units[unit].text(shown) : "–";
  };
  const common: uPlot.Series = { label: series.name, stroke: colour, value: text, points: { show: false } };
  if (series.look === "limit")
    return { ...common, dash: [4, 4], ...("names" in x && { paths: bars(-outlineWidth / 2, outlineWidth) }) };
  if (series.look === "line") {
    const points = { show: true, size: 4, fill: colour, filter: betweenGaps };
    return { ...common, width: 1.75, dash: dashes[series.colour % dashes.length] ?? [], points };
  }
  const group = all.filter(({ look }) => look === "bars");
  const width = barsWidth / group.length;
  return { ...common, width: 0, fill: colour, paths: bars(group.indexOf(series) * width - barsWidth / 2, width) };
}

/** A value without a known neighbour is part of no line, so it gets a dot. */
function betweenGaps({ data }: uPlot, series: number): number[] {
  const isKnown = (index: number): boolean => typeof data[series]?.[index] === "number";
  return [...data[0].keys()].filter((index) => isKnown(index) && !isKnown(index - 1) && !isKnown(index + 1));
}

/** Both in distances between two places. */
function bars(offset: number, width: number): uPlot.Series.PathBuilder {
  const distance = ({ data: [places] }: uPlot): number => (places.length > 1 ? places[1]! - places[0]! : 1);
  return uPlot.paths.bars!({
    disp: {
      x0: { unit: 1, values: (plot) => Array.from(plot.data[0], (place) => place + offset * distance(plot)) },
      size: { unit: 1, values: (plot) => [width * distance(plot)] },
    },
  });
}

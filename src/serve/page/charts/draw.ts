/** Draws a chart with uPlot, for the page and for the report of `doctor`. */
import uPlot from "uplot";
import type { ChartData } from "../../web/protocol.ts";
import { axesOf, placesOf, scalesOf } from "./axes.ts";
import { variableOf } from "./colours.ts";
import { drawMarks, marksHeight } from "./marks.ts";
import { seriesOf } from "./series.ts";

export interface DrawnChart {
  /** For other values of the same series, and after a change of the theme. */
  update(data: ChartData): void;
  remove(): void;
}

const height = 150;

const columnsOf = (data: ChartData): uPlot.AlignedData => [
  placesOf(data),
  ...data.series.map(({ values }) => [...values]),
];

/** @param label the name of the drawing for a screen reader */
export function drawChart(holder: HTMLElement, label: string, first: ChartData): DrawnChart {
  let data = first;
  const current = (): ChartData => data;
  const colour = (_plot: uPlot, index: number): string => variableOf(data.series[index - 1]!);
  const fill = (plot: uPlot, index: number): string =>
    data.series[index - 1]?.look === "limit" ? "" : colour(plot, index);
  const options: uPlot.Options = {
    width: holder.clientWidth,
    height,
    ms: 1,
    padding: ["at" in data.x && data.x.marks ? marksHeight : 8, 28, 0, 0],
    hooks: { drawAxes: [(drawn) => drawMarks(drawn, data)] },
    scales: scalesOf(current),
    axes: axesOf(current),
    series: seriesOf(current),
    cursor: { y: false, drag: { x: false, y: false }, points: { show: false } },
    legend: { markers: { stroke: colour, fill } },
    ...("at" in data.x && data.x.isUtc && { tzDate: (at: number) => uPlot.tzDate(new Date(at), "Etc/UTC") }),
  };
  const plot = new uPlot(options, columnsOf(data), holder);
  plot.ctx.canvas.role = "img";
  plot.ctx.canvas.ariaLabel = label;
  // The legend is laid out as a list, and its first row has no heading.
  holder.querySelector("table")?.setAttribute("role", "presentation");
  const resizes = new ResizeObserver(() => plot.setSize({ width: holder.clientWidth, height }));
  resizes.observe(holder);
  const theme = matchMedia("(prefers-color-scheme: dark)");
  const repaint = (): void => plot.redraw();
  theme.addEventListener("change", repaint);
  return {
    update(next) {
      data = next;
      plot.setData(columnsOf(data));
    },
    remove() {
      theme.removeEventListener("change", repaint);
      resizes.disconnect();
      plot.destroy();
    },
  };
}

/** Alerts, elections and runs on a time axis: a line where each began, and a band above the chart while it lasted. */
import type uPlot from "uplot";
import type { ChartData, ChartMark } from "../../web/protocol.ts";
import { resolve } from "./colours.ts";

interface Look {
  readonly colour: string;
  readonly dash: readonly number[];
  /** Bands of different kinds do not cover each other. */
  readonly lane: number;
}

/** page.css has the same colours and dashes, for the legend. */
const looks: Readonly<Record<ChartMark["kind"], Look>> = {
  alert: { colour: "var(--bad)", dash: [], lane: 0 },
  run: { colour: "var(--good)", dash: [5, 3], lane: 1 },
  election: { colour: "var(--text)", dash: [1.5, 2.5], lane: 2 },
};
const laneHeight = 5;
/** The room above a chart that the bands need, in CSS pixels. */
export const marksHeight = 3 * laneHeight;

const marksOf = ({ x }: ChartData): readonly ChartMark[] => ("at" in x ? (x.marks ?? []) : []);

export function drawMarks(plot: uPlot, data: ChartData): void {
  const { ctx, bbox, root } = plot;
  const pixel = devicePixelRatio;
  const top = bbox.top - marksHeight * pixel;
  ctx.save();
  ctx.beginPath();
  ctx.rect(bbox.left, top, bbox.width + 2 * pixel, bbox.top + bbox.height - top);
  ctx.clip();
  ctx.lineWidth = pixel;
  for (const { kind, from, to = from } of marksOf(data)) {
    const { colour, dash, lane } = looks[kind];
    const left = plot.valToPos(from, "x", true);
    const laneTop = top + lane * laneHeight * pixel;
    ctx.fillStyle = resolve(colour, root);
    ctx.strokeStyle = ctx.fillStyle;
    ctx.globalAlpha = 1;
    ctx.fillRect(left - pixel, laneTop, plot.valToPos(to, "x", true) - left + 3 * pixel, (laneHeight - 1) * pixel);
    ctx.globalAlpha = 0.6;
    ctx.setLineDash(dash.map((length) => length * pixel));
    ctx.beginPath();
    ctx.moveTo(left, laneTop);
    ctx.lineTo(left, bbox.top + bbox.height);
    ctx.stroke();
  }
  ctx.restore();
}

/** The names of the marks that touch the time between the point at `index` and its neighbours. */
export function marksAt(data: ChartData, places: ArrayLike<number>, index: number): string[] {
  const here = places[index] ?? 0;
  const start = (here + (places[index - 1] ?? here)) / 2;
  const end = (here + (places[index + 1] ?? here)) / 2;
  const touching = marksOf(data).filter(({ from, to = from }) => from <= end && to >= start);
  return [...new Set(touching.map(({ name }) => name))];
}

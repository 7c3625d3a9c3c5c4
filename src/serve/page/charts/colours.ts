/** The colours of page.css, for a canvas. */
import type { ChartSeries } from "../../web/protocol.ts";

const seriesColours = 5;

export const variableOf = ({ look, colour }: ChartSeries): string =>
  look === "limit" ? "var(--bad)" : `var(--series-${colour % seriesColours})`;

/** A canvas knows neither variables nor `light-dark`, so an element resolves them for the current theme. */
export function resolve(variable: string, element: HTMLElement): string {
  element.style.outlineColor = variable;
  return getComputedStyle(element).outlineColor;
}

/** Prints figures as a table. */
import { median, type EvaluatedFigure } from "./measure.ts";

const columns = ["figure", "ours", "anchor", "value", "worst pair", "limit", "runs", ""] as const;

/** One line per figure, followed by their descriptions. */
export function table(figures: readonly EvaluatedFigure[]): string {
  const rows = figures.map((figure) => [
    figure.name,
    amount(figure, median(figure.ours)),
    figure.anchor.length === 0 ? "-" : amount(figure, median(figure.anchor)),
    compared(figure, figure.value),
    compared(figure, figure.worstPair),
    figure.limit === Infinity ? "-" : compared(figure, figure.limit),
    String(figure.ours.length),
    figure.passed ? "ok" : "MISSED",
  ]);
  const widths = columns.map((title, column) => Math.max(title.length, ...rows.map((row) => row[column]?.length ?? 0)));
  const line = (cells: readonly string[]): string =>
    cells
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join("  ")
      .trimEnd();
  const legend = figures.map((figure) => `${figure.name}: ${figure.what}`);
  return [line(columns), ...rows.map(line), "", ...legend].join("\n");
}

function amount(figure: EvaluatedFigure, value: number): string {
  if (figure.kind === "count") return String(value);
  if (figure.kind === "bytes") return value < 1e6 ? `${Math.round(value / 1e3)} kB` : `${(value / 1e6).toFixed(1)} MB`;
  if (figure.kind === "share") return `${(100 * value).toFixed(1)} %`;
  return value < 10 ? `${value.toFixed(2)} ms` : `${Math.round(value)} ms`;
}

function compared(figure: EvaluatedFigure, value: number): string {
  if (figure.kind === "ratio") return `${value.toFixed(2)} x`;
  if (figure.kind === "difference") return `${value < 0 ? "-" : "+"}${Math.abs(Math.round(value))} ms`;
  return figure.kind === "time" ? `${Math.round(value)} ms` : amount(figure, value);
}

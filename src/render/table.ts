/** A table of text: columns as wide as their widest cell, two spaces between, nothing trailing. */
import { arrangeColumns, gap, type Column } from "./table-columns.ts";
import type { TextLayout } from "./error-text.ts";
import { padded, widthOf } from "./width.ts";
import { hanging, wrap } from "./wrap.ts";

type Row = readonly string[];

/**
 * In a table that is too wide, cells are wrapped. If that is not enough, columns become labelled lines below each row.
 * @param rows the first is the heading; every row has as many cells as the heading
 * @param whole headings of the columns whose cells are copied, and so never wrapped
 */
export function table(rows: readonly Row[], width: number = Infinity, whole: readonly string[] = []): string[] {
  const { beside, below } = arrangeColumns(rows, width, whole);
  const [heading = [], ...body] = rows;
  return [
    ...cellLines(heading, beside),
    ...body.flatMap((row) => [...cellLines(row, beside), ...labelledLines(row, below, width)]),
  ];
}

function cellLines(row: Row, columns: readonly Column[]): string[] {
  const cells = columns.map(({ index, width }) => wrap(row[index] ?? "", width));
  const height = Math.max(0, ...cells.map((lines) => lines.length));
  return Array.from({ length: height }, (_, line) =>
    columns
      .map(({ width }, column) => padded(cells[column]?.[line] ?? "", width))
      .join(gap)
      .trimEnd(),
  );
}

function labelledLines(row: Row, columns: readonly Column[], width: number): string[] {
  const labelWidth = Math.max(0, ...columns.map(({ heading }) => widthOf(heading)));
  return columns.flatMap(({ index, heading, isWhole }) => {
    const cell = row[index] ?? "";
    if (cell === "" || cell === "-") return [];
    const label = `${gap}${padded(heading, labelWidth)}${gap}`;
    return isWhole ? [label + cell] : hanging(label, cell, width);
  });
}

/** The same with a dimmed heading. @param rows cells by the heading of their column */
export function titledTable(
  rows: readonly Readonly<Record<string, string>>[],
  { style, width }: TextLayout,
  whole: readonly string[] = [],
): string[] {
  const cells = [Object.keys(rows[0] ?? {}), ...rows.map((row) => Object.values(row))];
  const [heading = "", ...rest] = table(cells, width, whole);
  return [style.dim(heading), ...rest];
}

/** Further apart, the eye does not connect the two ends of a line. */
const widestSpread = 140;

/** Left and right text on one line of at least the given width; never fewer than two spaces between. */
export function spread(left: string, right: string, width: number): string {
  if (right === "") return left;
  const between = Math.min(width, widestSpread) - widthOf(left) - widthOf(right);
  return `${left}${" ".repeat(Math.max(gap.length, between))}${right}`;
}

/** A text behind a label, with a remark at the right end of its last line, or else of one more. */
export function spreadLines(label: string, text: string, remark: string, width: number): string[] {
  const lines = hanging(label, text, width);
  if (remark === "") return lines;
  // Beside an earlier line, it would be read as a part of the sentence.
  const last = lines.at(-1) ?? "";
  if (widthOf(`${last}${gap}${remark}`) <= width) return [...lines.slice(0, -1), spread(last, remark, width)];
  return [...lines, ...wrap(remark, width - gap.length).map((part) => spread("", part, width))];
}

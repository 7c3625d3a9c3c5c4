/** Decides which columns of a table stand beside each other, and how wide each is. */
import { withoutStyle } from "./style.ts";
import { widthOf } from "./width.ts";

export const gap = "  ";

/** Cells up to this width, such as "24 MiB", are not wrapped. */
const shortCell = 12;

export interface Column {
  readonly index: number;
  readonly heading: string;
  readonly isWhole: boolean;
  readonly width: number;
  /** Its width when its cells are wrapped as far as possible. */
  readonly least: number;
}

interface Arrangement {
  readonly beside: readonly Column[];
  /** Columns for which there is no room. The first column, which names the row, is never among them. */
  readonly below: readonly Column[];
}

export function arrangeColumns(
  rows: readonly (readonly string[])[],
  width: number,
  whole: readonly string[],
): Arrangement {
  const all = (rows[0] ?? []).map((heading, index) => {
    const cells = rows.map((row) => row[index] ?? "");
    return measure(index, cells, whole.includes(heading));
  });
  let beside = all;
  for (const widest of all.slice(1).sort((a, b) => b.least - a.least || b.index - a.index)) {
    if (total(beside.map(({ least }) => least)) <= width) break;
    beside = beside.filter((column) => column !== widest);
  }
  return {
    beside: narrowed(beside, width),
    below: all.filter((column) => !beside.includes(column)),
  };
}

function measure(index: number, cells: readonly string[], isWhole: boolean): Column {
  const heading = cells[0] ?? "";
  const width = widestOf(cells);
  const words = cells.flatMap((cell) => withoutStyle(cell).split(" "));
  const least = isWhole ? width : Math.max(widestOf([heading, ...words]), Math.min(width, shortCell));
  return { index, heading, isWhole, width, least };
}

/** Takes the excess from the columns that can give most, so that few columns are wrapped. */
function narrowed(columns: readonly Column[], width: number): Column[] {
  let excess = Math.max(0, total(columns.map((column) => column.width)) - width);
  const slackOf = (column: Column): number => column.width - column.least;
  return columns
    .toSorted((a, b) => slackOf(b) - slackOf(a))
    .map((column) => {
      const taken = Math.min(excess, slackOf(column));
      excess -= taken;
      return { ...column, width: column.width - taken };
    })
    .sort((a, b) => a.index - b.index);
}

const widestOf = (texts: readonly string[]): number => texts.reduce((most, text) => Math.max(most, widthOf(text)), 0);

const total = (widths: readonly number[]): number => widths.reduce((sum, one) => sum + one + gap.length, -gap.length);

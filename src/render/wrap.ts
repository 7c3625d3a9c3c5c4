/** Breaks text into lines of a width in columns. What an operator copies, such as a command or a path, stays whole. */
import wrapAnsi, { type Options } from "wrap-ansi";
import { printable } from "./printable.ts";
import { codeStart } from "./style.ts";
import { widthOf } from "./width.ts";

/** No text is squeezed into fewer columns by what stands before it. */
const leastRoom = 20;

/** Breaks between words. A longer word, or a longer command in backticks, gets a line of its own. */
export function wrap(text: string, width: number): string[] {
  return text.split("\n").flatMap((paragraph) => wrapParagraph(paragraph, width));
}

function wrapParagraph(paragraph: string, width: number): string[] {
  // wrap-ansi composes characters, after which a path would name another file.
  if (widthOf(paragraph) <= width || paragraph.normalize() !== paragraph) return [paragraph];
  const glue = ["~", "^", "|", "#"].find((sign) => !paragraph.includes(sign)) ?? "\ue000";
  const glued = paragraph.replaceAll(/`[^`]*`/g, (command) => command.replaceAll(" ", glue));
  return rowsOf(glued, width, {})
    .flatMap((row) => (isUnspacedProse(row) ? rowsOf(row, width, { hard: true }) : [row]))
    .map((row) => row.replaceAll(glue, " "));
}

/** Japanese and Chinese have no spaces between words. */
const isUnspacedProse = (row: string): boolean => /[\u3040-\u30ff\u3400-\u9fff]/.test(row) && !/[`/]/.test(row);

/** Breaks inside of words too, and keeps every space: for text that is compared and not copied, such as a diff. */
export function wrapAnywhere(line: string, width: number): string[] {
  return widthOf(line) <= width ? [line] : rowsOf(line, width, { hard: true, trim: false, wordWrap: false });
}

/** The same, but a word that fits into a line stays whole. */
export const wrapKeepingSpaces = (line: string, width: number): string[] =>
  rowsOf(line, width, { hard: true, trim: false });

/** wrap-ansi gets only quorate's own colour codes as codes, so that it cannot repeat or hide one of a host. */
function rowsOf(text: string, width: number, options: Options): string[] {
  const wrapped = wrapAnsi(printable(text), Math.max(1, width), options);
  return wrapped.replaceAll("\u001b", codeStart).split("\n");
}

/**
 * A text behind a label or a sign. A line with a long word moves to the left when it fits there.
 * @param indent columns before the later lines
 */
export function hanging(label: string, text: string, width: number, indent: number = widthOf(label)): string[] {
  if (!text.includes("\n") && widthOf(label + text) <= width) return [`${label}${text}`.trimEnd()];
  const [first = "", ...rest] = wrap(text, Math.max(leastRoom, width - Math.max(indent, widthOf(label))));
  const indented = (row: string): string => {
    const spare = width - widthOf(row);
    return `${" ".repeat(spare < 0 ? indent : Math.min(indent, spare))}${row}`.trimEnd();
  };
  const fitsOnlyAlone = widthOf(label + first) > width && widthOf(first) <= width;
  const head = fitsOnlyAlone ? [label.trimEnd(), indented(first)].filter((row) => row !== "") : [label + first];
  return [...head, ...rest.map(indented)];
}

/** Wraps lines that are too wide. Their later parts are indented, so that each line still reads as one item. */
export function fitted(lines: readonly string[], width: number): string[] {
  return lines.flatMap((line) => {
    if (widthOf(line) <= width) return [line];
    const [start = "", spaces = ""] = /^( *)(?:[-+!✓✗] )?/.exec(line) ?? [];
    return hanging(start, line.slice(start.length), width, spaces.length + 2);
  });
}

/** Shortens a live line: if it wrapped, the lines above it could not be rewritten. */
export function cut(line: string, width: number): string {
  return widthOf(line) <= width ? line : `${wrapAnywhere(line, width - 1)[0] ?? ""}…`;
}

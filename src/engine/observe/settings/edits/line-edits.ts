/** The smallest edit of a line that a person can make without doubt about the place. Pure. */
import type { LineChange, LineEdit } from "../../../../base/errors/remedy.ts";
import type { Line } from "./in-memory.ts";

/** Edits that make sense only together. An empty one stands for a change that cannot be told. */
export type Change = readonly LineEdit[];

/** A line that an edit has added is right as it is. */
export const changeOf = ({ path, number }: Line, change: LineChange): Change =>
  number === undefined ? [] : [{ path, line: number, ...change }];

const isPrintable = (text: string): boolean => !/[`\p{C}]/u.test(text) && !/^\s|\s$/.test(text);

/** The text before it is taken in until the line has the whole only once, but not beyond its word. */
export function replacing(line: Line, start: number, end: number, text: string): Change {
  for (let from = start; from >= 0; from -= 1) {
    const old = line.text.slice(from, end);
    const before = line.text.slice(from, start);
    if (/\s/.test(before)) break;
    const isClear = old !== "" && line.text.indexOf(old) === line.text.lastIndexOf(old) && isPrintable(old);
    if (isClear && old !== before + text && isPrintable(before + text))
      return changeOf(line, { kind: "replace", old, text: before + text });
  }
  return [];
}

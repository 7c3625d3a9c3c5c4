/** Output of any length, in constant memory. */
import type { KeyDifference } from "../../data/keys/differences.ts";
import { differenceJson, differenceLine } from "../../render/key-lines.ts";
import { jsonText, printable } from "../../render/printable.ts";
import { format, type Session } from "../session.ts";

/** Waits until the reader has taken the data. @returns false when the reader, such as `head`, has gone */
export const written = ({ terminal }: Session, data: string | Uint8Array): Promise<boolean> =>
  new Promise((resolve) => terminal.out.write(data, (error) => resolve(!error)));

const chunkLength = 1 << 16;

/** Joins lines, since a write costs more than most lines do. */
export async function* chunksOf<T>(
  items: AsyncIterable<T> | Iterable<T>,
  lineOf: (item: T) => string,
): AsyncGenerator<string, void> {
  let text = "";
  for await (const item of items) {
    text += `${lineOf(item)}\n`;
    if (text.length < chunkLength) continue;
    yield text;
    text = "";
  }
  yield text;
}

/** Control characters are made visible. @returns the number of items */
export async function printEach<T>(
  session: Session,
  items: AsyncIterable<T> | Iterable<T>,
  lineOf: (item: T) => string,
): Promise<number> {
  let count = 0;
  const counted = (item: T): string => {
    count += 1;
    return lineOf(item);
  };
  for await (const text of chunksOf(items, counted)) if (!(await written(session, printable(text)))) break;
  return count;
}

export const printDifferences = (
  session: Session,
  differences: AsyncIterable<KeyDifference> | Iterable<KeyDifference>,
): Promise<number> =>
  printEach(session, differences, (one) =>
    session.json ? jsonText({ format, ...differenceJson(one) }) : differenceLine(one, session.layout.style),
  );

/** Output of any length, in constant memory. */
import type { KeyDifference } from "../../data/keys/differences.js";
import { differenceJson, differenceLine } from "../../render/key-lines.js";
import { jsonText, printable } from "../../render/printable.js";
import { format, type Session } from "../session.js";

/** Waits until the reader has taken the data. @returns false when the reader, such as `head`, has gone */
export const written = ({ terminal }: Session, data: string | Uint8Array): Promise<boolean> =>
  new Promise((resolve) => terminal.out.write(data, (error) => resolve(!error)));

/** Control characters are made visible. @returns the number of items */
export async function printEach<T>(
  session: Session,
  items: AsyncIterable<T> | Iterable<T>,
  lineOf: (item: T) => string,
): Promise<number> {
  let [text, count] = ["", 0];
  for await (const item of items) {
    text += `${printable(lineOf(item))}\n`;
    count += 1;
    if (text.length < 1 << 16) continue;
    if (!(await written(session, text))) return count;
    text = "";
  }
  await written(session, text);
  return count;
}

export const printDifferences = (
  session: Session,
  differences: AsyncIterable<KeyDifference> | Iterable<KeyDifference>,
): Promise<number> =>
  printEach(session, differences, (one) =>
    session.json ? jsonText({ format, ...differenceJson(one) }) : differenceLine(one, session.layout.style),
  );

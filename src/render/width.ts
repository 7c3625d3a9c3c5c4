/** The width of text on a terminal, in columns. A Japanese character takes two, and a colour code none. */
import { printable } from "./printable.js";
import { withoutStyle } from "./style.js";
import { loadTextLibraries } from "./text-libraries.js";

/** ASCII and quorate's own signs, which take one column each. */
const narrow = /^[ -~✓✗→…█░µ]*$/;

export function widthOf(text: string): number {
  const bare = withoutStyle(text);
  if (narrow.test(bare)) return bare.length;
  return loadTextLibraries().stringWidth(printable(bare).replaceAll("\t", " "));
}

export const padded = (text: string, width: number): string => text + " ".repeat(Math.max(0, width - widthOf(text)));

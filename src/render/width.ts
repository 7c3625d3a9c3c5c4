/** The width of text on a terminal, in columns. A Japanese character takes two, and a colour code none. */
import stringWidth from "string-width";
import { printable } from "./printable.ts";
import { withoutStyle } from "./style.ts";

export const widthOf = (text: string): number => stringWidth(printable(withoutStyle(text)).replaceAll("\t", " "));

export const padded = (text: string, width: number): string => text + " ".repeat(Math.max(0, width - widthOf(text)));

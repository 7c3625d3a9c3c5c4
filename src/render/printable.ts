/**
 * Make text safe for a terminal. Names, log lines, diffs and errors contain text of hosts, files and clusters. Control
 * characters in it could change what the operator reads, fill the clipboard or run a command.
 */
import { codeStart } from "./style.ts";

/** Make all control characters visible, except line feeds, tabs and quorate's own colour codes. */
export const printable = (text: string): string => text.split(codeStart).map(visible).join("\u001b");

/** Replace each character by a single one, so that columns stay aligned. */
const visible = (text: string): string =>
  text.replaceAll(acting, (character) => {
    const code = character.charCodeAt(0);
    if (code < 0x20) return String.fromCharCode(0x2400 + code);
    return code === 0x7f ? "\u2421" : "\ufffd";
  });

/** C0 except tab and line feed, DEL, C1, line separators, and characters that change the text direction. */
const acting =
  // oxlint-disable-next-line no-control-regex -- control characters are what is looked for
  /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]/g;

/** JSON.stringify, but with characters that a terminal could interpret as \u escapes. */
export const jsonText = (value: unknown, indent?: number): string =>
  escapeActing(JSON.stringify(value, undefined, indent));

/** Those characters as \u escapes, which JSON and YAML read as the characters again. */
export const escapeActing = (text: string): string => text.replaceAll(acting, unicodeEscape);

export const unicodeEscape = (character: string): string =>
  `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;

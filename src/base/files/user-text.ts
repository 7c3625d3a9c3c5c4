/** Text as editors and shells save it. A byte that is not text is refused: replacing it would change a value. */
import { isUtf8 } from "node:buffer";

export type Encoding = "utf-8" | "utf-16le" | "utf-16be";

/** Why bytes are not text. It never quotes them, since they may be secret. */
export interface NotText {
  /** Completes "the file …". */
  readonly why: string;
  /** 1-based; absent when the whole file has another form. */
  readonly line?: number;
}

/** By the byte order mark, which a TextDecoder drops but does not follow. Windows PowerShell writes UTF-16 for `>`. */
export function encodingOf(bytes: Uint8Array): Encoding {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return "utf-16le";
  return bytes[0] === 0xfe && bytes[1] === 0xff ? "utf-16be" : "utf-8";
}

/** The text without its byte order mark, and with the line ends that it has. */
export function textIn(bytes: Uint8Array): string | NotText {
  if (isBinary(bytes)) return { why: `is ${binary}` };
  const encoding = encodingOf(bytes);
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return encoding === "utf-8" ? { why: notUtf8, line: firstBrokenLine(bytes) } : { why: `is ${damagedUtf16}` };
  }
}

/** For formats whose values are ASCII, such as PEM: other bytes can only be in remarks, and become U+FFFD. */
export const lenientText = (bytes: Uint8Array): string => new TextDecoder(encodingOf(bytes)).decode(bytes);

/** A decoder takes NUL for a character, but no text has one in its first bytes. */
export const isBinary = (bytes: Uint8Array): boolean => lenientText(bytes.subarray(0, 32)).includes("\0");

export const binary: string = "binary data, UTF-32, or UTF-16 without a byte order mark";
export const damagedUtf16: string = "damaged UTF-16 text";
export const notUtf8: string = "has bytes that are not UTF-8";

/** With LF in place of CRLF and CR. */
export const withLineFeeds = (text: string): string => text.replace(/\r\n?/g, "\n");

function firstBrokenLine(bytes: Uint8Array): number {
  const lines = withLineFeeds(Buffer.from(bytes).toString("latin1")).split("\n");
  return lines.findIndex((line) => !isUtf8(Buffer.from(line, "latin1"))) + 1;
}

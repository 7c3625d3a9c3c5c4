/** Files whose first line is a password or a passphrase. */
import { isUtf8 } from "node:buffer";
import { mebibyte, readStart } from "./bounded-file.ts";
import { encodingOf } from "./user-text.ts";

export interface SecretLine {
  /**
   * The line read as UTF-8, with its byte order mark, and with U+FFFD for other bytes. Keys and backups were encrypted
   * with this reading, so no other one may replace it.
   */
  readonly text: string;
  /** Why this is not what a person who opens the file would type; completes "the file …". */
  readonly flaw: string | undefined;
  /** Whether the text has exactly the bytes of the line. */
  readonly isExact: boolean;
}

/** @throws Error when the first line has more than 1 MiB, or the system's error */
export function readSecretLine(path: string): SecretLine {
  const start = readStart(path, mebibyte + 1);
  const end = start.indexOf("\n");
  const line = end === -1 ? start : start.subarray(0, end);
  if (line.length > mebibyte) throw new Error("its first line is longer than 1 MiB");
  return { text: line.toString().replace(/\r$/, ""), flaw: flawOf(line), isExact: isUtf8(line) };
}

function flawOf(line: Buffer): string | undefined {
  if (encodingOf(line) !== "utf-8") return "is UTF-16 text";
  if (!isUtf8(line)) return "has bytes that are not UTF-8";
  return line.toString().startsWith("\uFEFF") ? "begins with a byte order mark" : undefined;
}

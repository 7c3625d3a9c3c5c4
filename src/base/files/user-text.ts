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

const signatures: readonly (readonly [hex: string, form: string])[] = [
  ["1f8b", "compressed with gzip"],
  ["28b52ffd", "compressed with zstd"],
  ["fd377a585a00", "compressed with xz"],
  ["504b0304", "a zip archive"],
  ["fffe0000", "UTF-32 text"],
  ["0000feff", "UTF-32 text"],
  [Buffer.from("age-encryption.org/").toString("hex"), "encrypted with age"],
];

/** What the first bytes show a file to be, if that is not text in a supported encoding. */
export function foreignForm(bytes: Uint8Array): string | undefined {
  const start = Buffer.from(bytes.subarray(0, 32)).toString("hex");
  const known = signatures.find(([hex]) => start.startsWith(hex))?.[1];
  if (known !== undefined) return known;
  if (/^(?:(?!00)..00){4}|^(?:00(?!00)..){4}/.test(start)) return "UTF-16 text without a byte order mark";
  return encodingOf(bytes) === "utf-8" && bytes.subarray(0, 32).includes(0) ? "binary data" : undefined;
}

/** By the byte order mark. Windows PowerShell writes UTF-16 for `>`. */
export function encodingOf(bytes: Uint8Array): Encoding {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return "utf-16le";
  return bytes[0] === 0xfe && bytes[1] === 0xff ? "utf-16be" : "utf-8";
}

/** The text without its byte order mark, and with the line ends that it has. */
export function textIn(bytes: Uint8Array): string | NotText {
  const form = foreignForm(bytes);
  if (form !== undefined) return { why: `is ${form}` };
  const encoding = encodingOf(bytes);
  if (encoding === "utf-8" && !isUtf8(bytes)) return { why: notUtf8, line: firstBrokenLine(bytes) };
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return { why: "is damaged UTF-16 text" };
  }
}

/** For formats whose values are ASCII, such as PEM: other bytes can only be in remarks, and become U+FFFD. */
export const lenientText = (bytes: Uint8Array): string => new TextDecoder(encodingOf(bytes)).decode(bytes);

export const notUtf8: string = "has bytes that are not UTF-8";

/** With LF in place of CRLF and CR. */
export const withLineFeeds = (text: string): string => text.replace(/\r\n?/g, "\n");

function firstBrokenLine(bytes: Uint8Array): number {
  const lines = withLineFeeds(Buffer.from(bytes).toString("latin1")).split("\n");
  return lines.findIndex((line) => !isUtf8(Buffer.from(line, "latin1"))) + 1;
}

/** Keys and values are bytes. These are their forms in a terminal and in JSON. */
import { isUtf8 } from "node:buffer";
import { bufferOf } from "../../adapters/etcd/keys/bytes.ts";

/** A key as one word: spaces, backslashes, control characters and bytes that are not UTF-8 become `\xNN`. */
export function keyText(key: Uint8Array): string {
  const name = bufferOf(key).toString("latin1");
  return /^[!-[\]-~]*$/.test(name) ? name : escapedText(key);
}

function escapedText(key: Uint8Array): string {
  const [encoding, unsafe] = isUtf8(key)
    ? (["utf8", /[\p{C}\p{Z}\\]/gu] as const)
    : (["latin1", /[^!-~]|\\/g] as const);
  const escaped = (character: string): string =>
    Buffer.from(character, encoding).toString("hex").replaceAll(/../g, "\\x$&");
  return bufferOf(key).toString(encoding).replaceAll(unsafe, escaped);
}

/** As `keyText`, in a form that a command does not take for an option. */
export const keyArgument = (key: Uint8Array): string => keyText(key).replace(/^-/, "\\x2d");

/** The reverse of `keyText`. */
export const parseKey = (text: string): Uint8Array =>
  Buffer.concat(
    text.split(/\\x([\da-fA-F]{2})/).map((part, index) => Buffer.from(part, index % 2 === 0 ? "utf8" : "hex")),
  );

/**
 * The field NAME for UTF-8, and NAMEBase64 for other bytes.
 * @param fields gets the field, which is several times faster than spreading it
 */
export function bytesField(
  name: "key" | "value" | "prefix",
  bytes: Uint8Array,
  fields: Record<string, string> = {},
): Record<string, string> {
  if (isUtf8(bytes)) fields[name] = bufferOf(bytes).toString();
  else fields[`${name}Base64`] = bufferOf(bytes).toString("base64");
  return fields;
}

/** The bytes of an export of keys → its lines. */
import { isUtf8 } from "node:buffer";
import { QuorateError } from "../../base/errors/errors.ts";
import { mebibyte } from "../../base/files/bounded-file.ts";
import { asUtf8, isEncrypted, packingOf, peek } from "../../base/files/first-bytes.ts";
import { binary, damagedUtf16, isBinary, notUtf8 } from "../../base/files/user-text.ts";

/** Enough for a value of 20 MiB in which JSON escapes every byte; etcd's default limit is 1.5 MiB. */
const longestLine = 128 * mebibyte;
const lineFeed = 0x0a;

type Chunks = AsyncIterable<Uint8Array | string>;

/**
 * Takes UTF-8, or UTF-16 with a byte order mark, with LF, CRLF or CR.
 * @param source the name of the input
 * @throws QuorateError E_KEYS_FILE for bytes that are not text, and for a line of more than 128 MiB
 */
export async function* exportLines(chunks: Chunks, source: string): AsyncGenerator<string, void> {
  let line = 1;
  let pieces: Buffer[] = [];
  let length = 0;
  const refuse = (why: string, next: string): QuorateError =>
    new QuorateError("E_KEYS_FILE", `${source}, line ${line}: this line ${why}`, { next });
  const finishLine = (): string => {
    const bytes = (pieces.length === 1 ? pieces[0] : undefined) ?? Buffer.concat(pieces);
    if (!isUtf8(bytes))
      throw refuse(notUtf8, "save the file as UTF-8; write other bytes in base64, as `keyBase64` or `valueBase64`");
    pieces = [];
    length = 0;
    line += 1;
    return bytes.toString();
  };
  for await (const chunk of withLineFeeds(textOf(chunks, source))) {
    for (let at = 0; at < chunk.length;) {
      const found = chunk.indexOf(lineFeed, at);
      const end = found === -1 ? chunk.length : found;
      pieces.push(chunk.subarray(at, end));
      length += end - at;
      if (length > longestLine) throw refuse("is longer than 128 MiB", "name a file of `quorate export keys`");
      if (found !== -1) yield finishLine();
      at = end + 1;
    }
  }
  if (length > 0) yield finishLine();
}

async function* textOf(chunks: Chunks, source: string): AsyncGenerator<Buffer, void> {
  const refuse = (form: string): QuorateError =>
    new QuorateError("E_KEYS_FILE", `${source} is ${form}`, {
      next: "supply the JSON lines of `quorate export keys` as plain UTF-8 text",
    });
  const peeked = await peek(buffersOf(chunks));
  const packing = await packingOf(peeked.head);
  if (packing !== undefined) throw refuse(packing.name);
  if (isEncrypted(peeked.head)) throw refuse("encrypted with age");
  if (isBinary(peeked.head)) throw refuse(binary);
  try {
    yield* asUtf8(peeked, { fatal: true });
  } catch (error) {
    throw (error as NodeJS.ErrnoException).code === "ERR_ENCODING_INVALID_ENCODED_DATA" ? refuse(damagedUtf16) : error;
  }
}

async function* buffersOf(chunks: Chunks): AsyncGenerator<Buffer, void> {
  for await (const chunk of chunks) yield Buffer.from(chunk);
}

async function* withLineFeeds(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer, void> {
  let afterReturn = false;
  for await (const chunk of chunks) {
    if (chunk.length === 0) continue;
    const rest: Buffer = afterReturn && chunk[0] === lineFeed ? chunk.subarray(1) : chunk;
    afterReturn = rest.at(-1) === 0x0d;
    yield rest.includes("\r") ? Buffer.from(rest.toString("latin1").replace(/\r\n?/g, "\n"), "latin1") : rest;
  }
}

/** What the first bytes of a file or a stream say of it: how it is packed, and how its text is encoded. */
import { encodingOf } from "./user-text.ts";

export interface Peeked {
  /** At least the bytes that were asked for, unless the stream is shorter. */
  readonly head: Buffer;
  /** With the head. */
  readonly whole: AsyncIterable<Buffer>;
}

/** A pipe may deliver fewer bytes at once than it takes to recognize them. */
export async function peek(content: AsyncIterable<Buffer>, bytes = 32): Promise<Peeked> {
  const iterator = content[Symbol.asyncIterator]();
  const first: Buffer[] = [];
  for (let length = 0; length < bytes;) {
    const next = await iterator.next();
    if (next.done === true) break;
    first.push(next.value);
    length += next.value.length;
  }
  const head = Buffer.concat(first);
  async function* whole(): AsyncGenerator<Buffer> {
    try {
      yield head;
      yield* { [Symbol.asyncIterator]: () => iterator };
    } finally {
      await iterator.return?.();
    }
  }
  return { head, whole: whole() };
}

export interface Packing {
  /** The usual extension of such files. */
  readonly extension: string;
  /** Completes "the file is …". */
  readonly name: string;
  /** The program that writes the content to its standard output. */
  readonly reader?: string;
}

const packings: readonly Packing[] = [
  { extension: "gz", name: "compressed with gzip", reader: "zcat" },
  { extension: "zst", name: "compressed with zstd", reader: "zstdcat" },
  { extension: "xz", name: "compressed with xz", reader: "xzcat" },
  { extension: "bz2", name: "compressed with bzip2", reader: "bzcat" },
  { extension: "zip", name: "a zip archive" },
  { extension: "7z", name: "a 7z archive" },
];

export async function packingOf(head: Buffer): Promise<Packing | undefined> {
  const { fileTypeFromBuffer } = await import("file-type");
  // With more bytes, it would name a gzip or a zip after its content.
  const found = await fileTypeFromBuffer(head.subarray(0, 8));
  return packings.find(({ extension }) => extension === found?.ext);
}

/** file-type does not know age. */
export const isEncrypted = (head: Buffer): boolean => head.toString("latin1", 0, 14) === "age-encryption";

/**
 * Converts UTF-16. Other bytes pass unchecked, so that the reader of the lines can name the one that is not UTF-8.
 * @throws TypeError ERR_ENCODING_INVALID_ENCODED_DATA for damaged UTF-16, if `fatal`
 */
export async function* asUtf8({ head, whole }: Peeked, { fatal }: { fatal: boolean }): AsyncGenerator<Buffer, void> {
  const encoding = encodingOf(head);
  if (encoding === "utf-8") {
    let skipped = head.toString("utf8", 0, 3) === "\uFEFF" ? 3 : 0;
    for await (const chunk of whole) {
      yield chunk.subarray(skipped);
      skipped = 0;
    }
    return;
  }
  const decoder = new TextDecoder(encoding, { fatal });
  for await (const chunk of whole) yield Buffer.from(decoder.decode(chunk, { stream: true }));
  yield Buffer.from(decoder.decode());
}

/** Splits a stream of bytes into lines, in bounded memory: gzipped or not, in UTF-8, or in UTF-16 with a BOM. */
import { pipeline, Readable } from "node:stream";
import { createGunzip } from "node:zlib";
import { mostLineLength } from "../../engine/diagnosis/evidence/log/digest/line-reader.js";

export interface LineSink {
  add(line: string): void;
  /** A line was too long. */
  addSkipped(): void;
}

type Chunks = AsyncIterable<Buffer>;

const newline = 0x0a;

/** gzip packs zeros a thousandfold, and lines with times in them far less. The first bytes may be packed at will. */
const mostRatio = 200;
const freeBytes = 16 << 20;

/** Other archives, by their first bytes in hex. */
const unreadable: readonly (readonly [string, string])[] = [
  ["28b52ffd", "it is compressed with zstd; pass it through zstdcat"],
  ["fd377a58", "it is compressed with xz; pass it through xzcat"],
  ["425a68", "it is compressed with bzip2; pass it through bzcat"],
  ["504b0304", "it is a zip archive; unpack it first"],
  ["4c504b53", "it is a binary journal; pass it through journalctl --file"],
];

/** @throws when the stream fails, or is damaged; the lines before that place have then been passed on */
export async function splitLines(bytes: Chunks, sink: LineSink): Promise<void> {
  let begun: Buffer[] = [];
  let length = 0;
  const end = (): void => {
    if (length > mostLineLength) sink.addSkipped();
    else sink.add(Buffer.concat(begun).toString());
    begun = [];
    length = 0;
  };
  const hold = (part: Buffer): void => {
    length += part.length;
    if (length <= mostLineLength) begun.push(part);
  };
  try {
    for await (const chunk of asUtf8(unpacked(bytes))) {
      let start = 0;
      for (let stop = chunk.indexOf(newline); stop >= 0; stop = chunk.indexOf(newline, start)) {
        // Each line is decoded alone: a part of a longer string would keep all of that in memory.
        if (length === 0) sink.add(chunk.toString("utf8", start, stop));
        else {
          hold(chunk.subarray(start, stop));
          end();
        }
        start = stop + 1;
      }
      if (start < chunk.length) hold(chunk.subarray(start));
    }
  } finally {
    if (length > 0) end();
  }
}

/** @returns the first four bytes in hex, and all bytes */
async function peek(bytes: Chunks): Promise<{ magic: string; all: Chunks }> {
  const rest = bytes[Symbol.asyncIterator]();
  let head = Buffer.alloc(0);
  while (head.length < 4) {
    const next = await rest.next();
    if (next.done === true) break;
    head = Buffer.concat([head, next.value]);
  }
  async function* all(): Chunks {
    yield head;
    yield* { [Symbol.asyncIterator]: () => rest };
  }
  return { magic: head.toString("hex", 0, 4), all: all() };
}

async function* unpacked(bytes: Chunks): Chunks {
  const { magic, all } = await peek(bytes);
  const [, why] = unreadable.find(([start]) => magic.startsWith(start)) ?? [];
  if (why !== undefined) throw new Error(why);
  if (!magic.startsWith("1f8b")) return yield* all;
  const gunzip = createGunzip({ chunkSize: 256 * 1024 });
  let length = 0;
  // An error of the pipeline also ends the reading of `gunzip`.
  for await (const chunk of pipeline(Readable.from(all), gunzip, () => undefined) as Chunks) {
    length += chunk.length;
    if (length > freeBytes + mostRatio * gunzip.bytesWritten)
      throw new Error(`it unpacks to more than ${mostRatio} times its size; if it is a log, pass it through zcat`);
    yield chunk;
  }
}

async function* asUtf8(bytes: Chunks): Chunks {
  const { magic, all } = await peek(bytes);
  const encoding = { fffe: "utf-16le", feff: "utf-16be", efbb: "utf-8" }[magic.slice(0, 4)];
  if (encoding === undefined) return yield* all;
  // The decoder drops the BOM.
  const decoder = new TextDecoder(encoding);
  for await (const chunk of all) yield Buffer.from(decoder.decode(chunk, { stream: true }));
}

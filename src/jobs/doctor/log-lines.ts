/**
 * Splits a stream of bytes into lines, in bounded memory: gzipped or not, in UTF-8, or in UTF-16 with a BOM. Two forms
 * are recognized here, since file-type knows neither systemd's journal nor a gzip with a damaged header.
 */
import { pipeline, Readable } from "node:stream";
import { createGunzip } from "node:zlib";
import { asUtf8, packingOf, peek } from "../../base/files/first-bytes.ts";
import { mostLineLength } from "../../engine/diagnosis/evidence/log/digest/line-reader.ts";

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
    for await (const chunk of asUtf8(await peek(unpacked(bytes)), { fatal: false })) {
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

async function* unpacked(bytes: Chunks): Chunks {
  const { head, whole } = await peek(bytes);
  if (head[0] !== 0x1f || head[1] !== 0x8b) {
    await refuseUnreadable(head);
    return yield* whole;
  }
  const gunzip = createGunzip({ chunkSize: 256 * 1024 });
  let length = 0;
  // An error of the pipeline also ends the reading of `gunzip`.
  for await (const chunk of pipeline(Readable.from(whole), gunzip, () => undefined) as Chunks) {
    length += chunk.length;
    if (length > freeBytes + mostRatio * gunzip.bytesWritten)
      throw new Error(`it unpacks to more than ${mostRatio} times its size; if it is a log, pass it through zcat`);
    yield chunk;
  }
}

async function refuseUnreadable(head: Buffer): Promise<void> {
  if (head.toString("latin1", 0, 4) === "LPKS")
    throw new Error("it is a binary journal; pass it through journalctl --file");
  const packing = await packingOf(head);
  if (packing === undefined) return;
  const { name, reader } = packing;
  throw new Error(`it is ${name}; ${reader === undefined ? "unpack it first" : `pass it through ${reader}`}`);
}

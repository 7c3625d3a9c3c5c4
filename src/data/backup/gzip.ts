/** gzip on several cores: each block is a gzip member of its own, and `gzip -d` reads them as one file (RFC 1952). */
import { pipeline, Readable } from "node:stream";
import { promisify } from "node:util";
import { createGunzip, deflateRawSync, gzip } from "node:zlib";
import { awaitedLater } from "../../base/files/write-stream.js";
import type { Chunks } from "../../adapters/vault/vault.js";
import { blocksOf } from "./blocks.js";

const blockBytes = 1 << 20;
/** One of the four threads of Node's pool stays free for the disk. */
const parallel = 3;

/** Bytes from each of two places of a block, which tell whether compressing it is worth the time. */
const sampleBytes = 4 << 10;
const leastSaving = 0.05;

/** Encrypted and compressed values take gzip the longest, and get no smaller. They are only stored. */
function isCompressible(block: Buffer): boolean {
  if (block.length < blockBytes) return true;
  const places = [block.length / 4, (3 * block.length) / 4];
  const sample = Buffer.concat(places.map((at) => block.subarray(at, at + sampleBytes)));
  return deflateRawSync(sample, { level: 1 }).length < sample.length * (1 - leastSaving);
}

const compress = (block: Buffer): Promise<Buffer> =>
  promisify(gzip)(block, { level: isCompressible(block) ? 1 : 0, chunkSize: block.length + 1024 });

export async function* gzipped(content: Chunks): AsyncGenerator<Uint8Array> {
  const running: Promise<Buffer>[] = [];
  for await (const { block, last } of blocksOf(content, blockBytes)) {
    running.push(awaitedLater(compress(block)));
    for (const member of running.splice(0, last ? parallel : running.length - parallel + 1)) yield await member;
  }
}

/** Errors of the content and of the format are thrown by the returned stream. */
export const gunzipped = (content: Chunks): AsyncIterable<Uint8Array> =>
  pipeline(Readable.from(content, { objectMode: false }), createGunzip({ chunkSize: blockBytes }), () => undefined);

/** gzip on several cores: each block is a gzip member of its own, and `gzip -d` reads them as one file (RFC 1952). */
import { pipeline, Readable } from "node:stream";
import { createGunzip } from "node:zlib";
import { gzipBlock, isCompressible } from "../../base/files/gzip-block.ts";
import { awaitedLater } from "../../base/files/write-stream.ts";
import type { Chunks } from "../../adapters/vault/vault.ts";
import { blocksOf } from "./blocks.ts";

const blockBytes = 1 << 20;
/** One of the four threads of Node's pool stays free for the disk. */
const parallel = 3;

/** A block that would get no smaller is only stored. */
const compress = (block: Uint8Array): Promise<Buffer> => gzipBlock(block, isCompressible(block) ? 1 : 0);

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

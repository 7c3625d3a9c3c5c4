/**
 * Compresses a block on a thread of Node's pool, unless a sample shows that it would get no smaller. zlib takes no such
 * sample: it needs 22 ms for a MiB of encrypted values and 2 ms to store them, which more than doubles their backup.
 */
import { promisify } from "node:util";
import { deflateRawSync, gzip } from "node:zlib";

/** Bytes from each of two places of a block, which tell whether compressing it is worth the time. */
const sampleBytes = 4 << 10;
const leastSaving = 0.05;
/** A smaller block is compressed in so little time that it needs no sample. */
const leastSampledBytes = 1 << 20;

/** Encrypted and compressed values take gzip the longest, and get no smaller. */
export function isCompressible(block: Uint8Array): boolean {
  if (block.length < leastSampledBytes) return true;
  const places = [block.length / 4, (3 * block.length) / 4];
  const sample = Buffer.concat(places.map((at) => block.subarray(at, at + sampleBytes)));
  return deflateRawSync(sample, { level: 1 }).length < sample.length * (1 - leastSaving);
}

/** One gzip member. Its buffer has room for all of it, so the thread is entered only once. */
export const gzipBlock = (block: Uint8Array, level: number): Promise<Buffer> =>
  promisify(gzip)(block, { level, chunkSize: block.length + 1024 });

/** @returns undefined for a block that gets no smaller */
export async function gzipIfSmaller(block: Uint8Array, level: number): Promise<Buffer | undefined> {
  const compressed = isCompressible(block) ? await gzipBlock(block, level) : undefined;
  return compressed !== undefined && compressed.length < block.length ? compressed : undefined;
}

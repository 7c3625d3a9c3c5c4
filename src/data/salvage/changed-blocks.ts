/** Finds the blocks in which a database differs from what it was, so that only these are sent back to its host. */
import { open } from "node:fs/promises";
import { crc32 } from "node:zlib";
import type { ChangedBlocks } from "../../adapters/host/action.ts";

const blockBytes = 64 << 10;
const blocksPerRead = 64;
/** The host starts a process for each run. */
const mostRuns = 2_000;

/** A block is valid only until the next one is asked for. */
async function* blocksOf(path: string): AsyncGenerator<Buffer> {
  const file = await open(path, "r");
  const buffer = Buffer.allocUnsafe(blockBytes * blocksPerRead);
  try {
    for (let read = await file.read(buffer); read.bytesRead > 0; read = await file.read(buffer))
      for (let at = 0; at < read.bytesRead; at += blockBytes)
        yield buffer.subarray(at, Math.min(at + blockBytes, read.bytesRead));
  } finally {
    await file.close();
  }
}

/** A checksum may miss a change. The host's SHA-256 of the result then differs, and the whole file is sent. */
export async function checksumsOf(path: string): Promise<number[]> {
  const checksums: number[] = [];
  for await (const block of blocksOf(path)) checksums.push(crc32(block));
  return checksums;
}

/**
 * @param before the checksums of the file as it was @param to gets the changed blocks, one after the other
 * @returns undefined when so much has changed that the whole file is sent
 */
export async function writeChangedBlocks(
  path: string,
  before: readonly number[],
  to: string,
): Promise<ChangedBlocks | undefined> {
  const after = await checksumsOf(path);
  const changed = [...after.keys()].filter((index) => after[index] !== before[index]);
  const runs = runsOf(changed);
  if (changed.length > after.length / 4 || runs.length > mostRuns) return undefined;
  const source = await open(path, "r");
  const target = await open(to, "w", 0o600);
  const buffer = Buffer.allocUnsafe(blockBytes);
  let length = 0;
  try {
    for (const index of changed) {
      const { bytesRead } = await source.read(buffer, 0, blockBytes, index * blockBytes);
      await target.appendFile(buffer.subarray(0, bytesRead));
      length += bytesRead;
    }
  } finally {
    await Promise.all([source.close(), target.close()]);
  }
  return { file: to, length, blockBytes, runs };
}

function runsOf(indexes: readonly number[]): ChangedBlocks["runs"] {
  const runs: { first: number; count: number }[] = [];
  for (const index of indexes) {
    const last = runs.at(-1);
    if (last !== undefined && last.first + last.count === index) last.count += 1;
    else runs.push({ first: index, count: 1 });
  }
  return runs;
}

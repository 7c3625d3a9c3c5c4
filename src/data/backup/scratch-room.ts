/** A throw-away etcd may share its disk with a member, which must not run out of space because of a test. */
import { statfs } from "node:fs/promises";
import { dirname } from "node:path";
import { QuorateError } from "../../base/errors/errors.js";
import { size } from "../../base/files/size-text.js";

/** etcd allocates the first segment of its WAL, and the next one. */
export const scratchWalBytes = 2 * 64_000_000;

const reserveBytes = 256 * 2 ** 20;

/** @returns the bytes that may be written there. A tenth of the free space stays, and at most 256 MiB */
export async function roomIn(folder: string): Promise<number> {
  const { bavail, bsize, blocks } = await statfs(folder);
  // A file system without a limit reports no blocks at all.
  return blocks === 0 ? Infinity : bavail * bsize - Math.min(reserveBytes, (bavail * bsize) / 10);
}

/** @param folder a work folder @throws QuorateError E_SCRATCH_ETCD */
export async function demandScratchRoom(folder: string, bytes: number): Promise<void> {
  const room = await roomIn(folder);
  if (bytes <= room) return;
  const lack = `needs ${size(bytes)} in TMPDIR (${dirname(folder)}), which can spare only ${size(Math.floor(room))}`;
  throw new QuorateError("E_SCRATCH_ETCD", `the test restore ${lack}`, {
    next: "set TMPDIR to a directory with more room",
  });
}

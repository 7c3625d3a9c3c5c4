/** TMPDIR may share its disk with a member, which must not run out of space because of a throw-away copy. */
import { dirname } from "node:path";
import { QuorateError } from "../../base/errors/errors.js";
import { freeBytesIn } from "../../base/files/free-space.js";
import { size } from "../../base/files/size-text.js";

/** etcd allocates the first segment of its WAL, and the next one. */
export const scratchWalBytes = 2 * 64_000_000;

const reserveBytes = 256 * 2 ** 20;

/** @returns the bytes that may be written there. A tenth of the free space stays, and at most 256 MiB */
export function roomIn(folder: string): number {
  const free = freeBytesIn(folder);
  return free - Math.min(reserveBytes, free / 10);
}

/** What needs the room, and the error if there is none. */
interface Use {
  readonly subject: string;
  readonly code: "E_SCRATCH_ETCD" | "E_NO_SPACE";
}

const testRestore: Use = { subject: "the test restore", code: "E_SCRATCH_ETCD" };

/** @param folder a work folder @throws QuorateError with the code of the use */
export function demandScratchRoom(folder: string, bytes: number, { subject, code }: Use = testRestore): void {
  const room = roomIn(folder);
  if (bytes <= room) return;
  const lack = `needs ${size(bytes)} in TMPDIR (${dirname(folder)}), which can spare only ${size(Math.floor(room))}`;
  throw new QuorateError(code, `${subject} ${lack}`, {
    next: "set TMPDIR to a directory with more room",
  });
}

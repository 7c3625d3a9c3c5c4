/** Refuses a throw-away copy for which TMPDIR has no room. */
import { dirname } from "node:path";
import { QuorateError } from "../../base/errors/errors.ts";
import { roomIn } from "../../base/files/free-space.ts";
import { size } from "../../base/files/size-text.ts";

/** etcd allocates the first segment of its WAL, and the next one. */
export const scratchWalBytes = 2 * 64_000_000;

/** What needs the room, and the error if there is none. */
export interface ScratchUse {
  readonly subject: string;
  readonly code: "E_SCRATCH_ETCD" | "E_NO_SPACE";
  /** As for `roomIn`. */
  readonly reserveBytes?: number;
}

const testRestore: ScratchUse = { subject: "the test restore", code: "E_SCRATCH_ETCD" };

/** @param folder a work folder @throws QuorateError with the code of the use */
export function demandScratchRoom(folder: string, bytes: number, use: ScratchUse = testRestore): void {
  const room = roomIn(folder, use.reserveBytes);
  if (bytes > room) throw noScratchRoom(folder, { room, bytes }, use);
}

/** @param sizes without `bytes` if the need is not known in advance */
export function noScratchRoom(
  folder: string,
  { room, bytes }: { readonly room: number; readonly bytes?: number },
  { subject, code, reserveBytes }: ScratchUse,
): QuorateError {
  const need = `${subject} needs ${bytes === undefined ? "more room" : size(bytes)} in TMPDIR (${dirname(folder)})`;
  const reserve = reserveBytes === undefined ? "" : ` if ${size(reserveBytes)} is to stay free`;
  return new QuorateError(code, `${need}, which can spare only ${size(room)}${reserve}`, {
    next: "set TMPDIR to a directory with more room",
  });
}

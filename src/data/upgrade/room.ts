/** The copy may share its disk with a member, which must not run out of space because of a check. */
import { dirname } from "node:path";
import { QuorateError } from "../../base/errors/errors.js";
import { freeBytesIn } from "../../base/files/free-space.js";
import { size } from "../../base/files/size-text.js";

const reserveBytes = 2 ** 30;

/** @param folder a work folder @throws QuorateError E_NO_SPACE */
export function demandRoom(folder: string, bytes: number): void {
  if (freeBytesIn(folder) >= bytes + reserveBytes) return;
  throw new QuorateError("E_NO_SPACE", `its copy would leave less than ${size(reserveBytes)} in ${dirname(folder)}`, {
    next: "set TMPDIR to a directory with more room",
  });
}

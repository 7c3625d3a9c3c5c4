import { constants } from "node:fs";

/**
 * For a large copy that does not exist yet, and need not reach the disk. Without EXCL, Node truncates the new file, and
 * ext4 writes a truncated file to the disk when it is closed.
 */
export const temporaryCopyMode: number = constants.COPYFILE_FICLONE | constants.COPYFILE_EXCL;

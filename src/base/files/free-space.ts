import { statfsSync } from "node:fs";

/** @returns the bytes that an ordinary user may still write below a directory */
export function freeBytesIn(directory: string): number {
  const { bavail, bsize, blocks } = statfsSync(directory);
  // A file system without a limit reports no blocks at all.
  return blocks === 0 ? Infinity : bavail * bsize;
}

/** Any directory may share its disk with a member, which must not run out of space because of a copy. */
import { statfsSync } from "node:fs";

const largestDefaultReserve = 256 * 2 ** 20;

/**
 * @param reserveBytes what stays free. By default that is a tenth of the free space, and at most 256 MiB
 * @returns the bytes that may be written below a directory
 */
export function roomIn(directory: string, reserveBytes?: number): number {
  const free = freeBytesIn(directory);
  const reserve = reserveBytes ?? Math.min(largestDefaultReserve, Math.ceil(free / 10));
  return Math.max(0, free - reserve);
}

/** As an ordinary user may use them. */
function freeBytesIn(directory: string): number {
  const { bavail, bsize, blocks } = statfsSync(directory);
  // A file system without a limit reports no blocks at all.
  return blocks === 0 ? Infinity : bavail * bsize;
}

/** Reads pages that follow each other with few system calls, and scattered ones without reading much in vain. */
import { readSync } from "node:fs";

const leastBytes = 4_096;
const mostBytes = 256 * 1_024;

/** @returns a function that gives at most `length` bytes of the file, which its next call may overwrite */
export function readingAhead(descriptor: number): (position: number, length: number) => Buffer {
  let buffer = Buffer.allocUnsafe(mostBytes);
  let start = 0;
  let end = 0;
  let ahead = leastBytes;
  return (position, length) => {
    if (position < start || position + length > end) {
      const follows = position >= start && position <= end + ahead;
      ahead = follows ? Math.min(2 * ahead, mostBytes) : leastBytes;
      if (length > buffer.length) buffer = Buffer.allocUnsafe(length);
      start = position;
      end = position + readSync(descriptor, buffer, 0, Math.max(ahead, length), position);
    }
    return buffer.subarray(position - start, Math.min(position + length, end) - start);
  };
}

/** Reads files that a user names. A path may lead to a disk image, a device or a pipe, so every read has a limit. */
import { closeSync, fstatSync, openSync, readSync } from "node:fs";

export const mebibyte: number = 1 << 20;

export class FileTooLarge extends Error {
  /** Bytes; undefined for a pipe or a device. */
  readonly size: number | undefined;

  constructor(limitBytes: number, size: number | undefined) {
    super(`larger than ${limitBytes / mebibyte} MiB`);
    this.size = size;
  }
}

/**
 * Read a whole file. A regular file that is too large is refused before any of it is read.
 * @throws FileTooLarge, or the system's error
 */
export function readBounded(path: string, limitBytes: number): Buffer {
  return withOpenFile(path, (descriptor) => {
    const { size } = fstatSync(descriptor);
    if (size > limitBytes) throw new FileTooLarge(limitBytes, size);
    const bytes = readUpTo(descriptor, limitBytes + 1);
    if (bytes.length > limitBytes) throw new FileTooLarge(limitBytes, undefined);
    return bytes;
  });
}

/** Read the first bytes of a file of any size. @throws the system's error */
export function readStart(path: string, count: number): Buffer {
  return withOpenFile(path, (descriptor) => readUpTo(descriptor, count));
}

/** Why a read failed, in a few words: the limit, or the system's code. */
export function whyUnreadable(cause: unknown): string {
  if (!(cause instanceof Error)) return String(cause);
  return (cause as NodeJS.ErrnoException).code ?? cause.message;
}

function withOpenFile(path: string, read: (descriptor: number) => Buffer): Buffer {
  const descriptor = openSync(path, "r");
  try {
    return read(descriptor);
  } finally {
    closeSync(descriptor);
  }
}

function readUpTo(descriptor: number, count: number): Buffer {
  const chunks: Buffer[] = [];
  const buffer = Buffer.allocUnsafe(Math.min(count, 1 << 16));
  for (let left = count; left > 0;) {
    const length = readSync(descriptor, buffer, 0, Math.min(left, buffer.length), null);
    if (length === 0) break;
    chunks.push(Buffer.from(buffer.subarray(0, length)));
    left -= length;
  }
  return Buffer.concat(chunks);
}

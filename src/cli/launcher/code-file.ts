/**
 * One file of the cache of compiled code. It has a checksum, the number of its uses, each use, and V8's data. The
 * numbers have four bytes each. The checksum also covers the source, of which V8 itself compares only the length.
 */
import { closeSync, constants, fstatSync, openSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { crc32 } from "node:zlib";
import { isPrivate } from "./private-folder.js";

export interface CompiledCode {
  /** The kinds of run whose functions it has. */
  readonly uses: readonly number[];
  readonly data: Buffer;
}

export const draftSuffix = ".draft";
const mostBytes = 64 * 2 ** 20;

/** @returns undefined when it is damaged, of another source, or not private @throws the errors of the file system */
export function readCode(path: string, source: Buffer): CompiledCode | undefined {
  // Without O_NONBLOCK, a named pipe in its place would be waited for.
  const file = openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
  try {
    const found = fstatSync(file);
    if (!found.isFile() || !isPrivate(found) || found.size < 8 || found.size > mostBytes) return undefined;
    const bytes = readFileSync(file);
    if (bytes.readUInt32LE(0) !== checksumOf(bytes, source)) return undefined;
    const uses = Array.from({ length: bytes.readUInt32LE(4) }, (_, index) => bytes.readUInt32LE(8 + 4 * index));
    return { uses, data: bytes.subarray(8 + 4 * uses.length) };
  } finally {
    closeSync(file);
  }
}

/**
 * Replaces the file as a whole. It is not synced, since what a power failure damages no longer has its checksum.
 * @param make is called only once the directory has proved writable, since it takes time
 * @throws the errors of the file system
 */
export function writeCode(path: string, source: Buffer, make: () => CompiledCode): void {
  const draft = `${path}.${process.pid}${draftSuffix}`;
  const file = openSync(draft, "wx", 0o600);
  try {
    const { uses, data } = make();
    const bytes = Buffer.concat([Buffer.alloc(8 + 4 * uses.length), data]);
    [uses.length, ...uses].forEach((number, index) => bytes.writeUInt32LE(number, 4 + 4 * index));
    bytes.writeUInt32LE(checksumOf(bytes, source), 0);
    writeFileSync(file, bytes);
    renameSync(draft, path);
  } finally {
    closeSync(file);
    rmSync(draft, { force: true });
  }
}

const checksumOf = (bytes: Buffer, source: Buffer): number => crc32(bytes.subarray(4), crc32(source));

/** A gzip member without compression. zlib would copy the content for that, and keep a thread and the collector busy. */
import { crc32 } from "node:zlib";

/** The magic number, the method "deflate", no flags, no time, and an unknown system (RFC 1952, 2.3). */
const header = Buffer.from([0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0xff]);
/** The most that a stored block of deflate holds (RFC 1951, 3.2.4). */
const mostStoredBytes = 0xffff;

/** @returns the member in pieces, which share their memory with the content */
export function storedMember(content: Buffer): Buffer[] {
  const pieces: Buffer[] = [header];
  for (let at = 0, isLast = false; !isLast; at += mostStoredBytes) {
    const stored = content.subarray(at, at + mostStoredBytes);
    isLast = at + mostStoredBytes >= content.length;
    pieces.push(blockHeader(stored.length, isLast), stored);
  }
  return [...pieces, trailer(content)];
}

function blockHeader(bytes: number, isLast: boolean): Buffer {
  const written = Buffer.alloc(5);
  written.writeUInt8(isLast ? 1 : 0, 0);
  written.writeUInt16LE(bytes, 1);
  written.writeUInt16LE(~bytes & 0xffff, 3);
  return written;
}

function trailer(content: Buffer): Buffer {
  const written = Buffer.alloc(8);
  written.writeUInt32LE(crc32(content), 0);
  written.writeUInt32LE(content.length, 4);
  return written;
}

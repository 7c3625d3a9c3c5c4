/** A segment of the write-ahead log is a sequence of frames with one record each (server/storage/wal/decoder.go). */

export const recordType = { metadata: 1n, entry: 2n, state: 3n, checksum: 4n, snapshot: 5n } as const;

export interface Frame {
  readonly record: Buffer;
  /** Positions in the segment, in bytes. */
  readonly start: number;
  readonly end: number;
  /** False when the segment ends inside the frame. */
  readonly whole: boolean;
}

/** Bytes of the record, and of its whole frame. The top byte of the first eight counts the padding. */
export function frameSizes(bytes: Buffer, at: number): { length: number; size: number } {
  const length = bytes.readUInt32LE(at) + bytes.readUIntLE(at + 4, 3) * 2 ** 32;
  const top = bytes.readUInt8(at + 7);
  return { length, size: 8 + length + (top >= 0x80 ? top & 7 : 0) };
}

/** etcd's members do not accept a longer message from each other (rafthttp, readBytesLimit). */
const longestRecord = 512 * 2 ** 20;

/**
 * Ends at the zeros with which etcd preallocates a segment, and at a length that no record can have.
 * @param offset the place in the segment at which these bytes begin
 */
export async function* framesIn(segment: AsyncIterable<Uint8Array>, offset = 0): AsyncGenerator<Frame> {
  let pieces: Uint8Array[] = [];
  let held = 0;
  let needed = 8;
  let start = offset;
  /** Cuts each chunk where the frame that is held ends, so that only that frame is copied. */
  async function* cutChunks(): AsyncGenerator<Uint8Array> {
    for await (const chunk of segment) {
      const lacking = held === 0 ? chunk.length : needed - held;
      yield chunk.subarray(0, lacking);
      if (lacking < chunk.length) yield chunk.subarray(lacking);
    }
  }
  for await (const bytes of cutChunks()) {
    pieces.push(bytes);
    held += bytes.length;
    // Joining the pieces for each chunk would take quadratic time after a damaged length.
    if (held < needed) continue;
    let rest = held === bytes.length ? Buffer.from(bytes.buffer, bytes.byteOffset, held) : Buffer.concat(pieces);
    needed = 8;
    while (rest.length >= 8) {
      const { length, size } = frameSizes(rest, 0);
      if (length === 0) return;
      if (length > longestRecord) {
        yield cutFrame(rest, start);
        return;
      }
      if (size > rest.length) {
        needed = size;
        break;
      }
      yield { record: rest.subarray(8, 8 + length), start, end: start + size, whole: true };
      rest = rest.subarray(size);
      start += size;
    }
    pieces = [rest];
    held = rest.length;
  }
  if (held > 0) yield cutFrame(Buffer.concat(pieces), start);
}

const cutFrame = (bytes: Buffer, start: number): Frame => ({
  record: bytes.subarray(8),
  start,
  end: start + bytes.length,
  whole: false,
});

const sectorBytes = 512;

/** Whether a write of the frame was interrupted: the file ends in it, or one of its sectors still has only zeros. */
export function isTorn({ record, start, whole }: Frame): boolean {
  for (let at = -((start + 8) % sectorBytes); whole && at < record.length; at += sectorBytes)
    if (record.subarray(Math.max(0, at), at + sectorBytes).every((byte) => byte === 0)) return true;
  return !whole;
}

export function framed(record: Uint8Array): Buffer {
  const padding = -record.length & 7;
  const frame = Buffer.alloc(8 + record.length + padding);
  frame.writeUInt32LE(record.length);
  if (padding > 0) frame.writeUInt8(0x80 | padding, 7);
  frame.set(record, 8);
  return frame;
}

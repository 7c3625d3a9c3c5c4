/**
 * @returns the offset of the last byte of each record in a WAL file. A frame begins with 7 bytes of length, and one
 * that gives the padding.
 */
export function recordEnds(wal: Buffer): number[] {
  const ends: number[] = [];
  for (let at = 0; at + 8 <= wal.length;) {
    const length = wal.readUIntLE(at, 6);
    if (length === 0) break;
    ends.push(at + 8 + length - 1);
    at += 8 + length + (wal.readUInt8(at + 7) & 7);
  }
  return ends;
}

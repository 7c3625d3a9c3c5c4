/** CRC-32C (Castagnoli), the checksum of etcd's write-ahead log and of HashKV. Node has only the IEEE polynomial. */

/** Eight tables of 256 entries, so that eight bytes are processed at a time. */
const table = new Int32Array(8 * 256);
for (let at = 0; at < table.length; at += 1) {
  let value = at < 256 ? at : (table[at - 256] as number);
  for (let bit = 0; bit < 8; bit += 1) value = (value >>> 1) ^ (value & 1 ? 0x82f63b78 : 0);
  table[at] = value;
}

const ofWord = (word: number, base: number): number =>
  (table[base + 768 + (word & 255)] as number) ^
  (table[base + 512 + ((word >>> 8) & 255)] as number) ^
  (table[base + 256 + ((word >>> 16) & 255)] as number) ^
  (table[base + (word >>> 24)] as number);

/** @param before the checksum of all earlier bytes */
export function crc32c(bytes: Uint8Array, before = 0): number {
  const { length } = bytes;
  const view = new DataView(bytes.buffer, bytes.byteOffset, length);
  let crc = ~before;
  let at = 0;
  for (; at + 8 <= length; at += 8)
    crc = ofWord(crc ^ view.getInt32(at, true), 1024) ^ ofWord(view.getInt32(at + 4, true), 0);
  for (; at < length; at += 1) crc = (table[(crc ^ view.getUint8(at)) & 255] as number) ^ (crc >>> 8);
  return ~crc >>> 0;
}

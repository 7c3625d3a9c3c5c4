/** In loops over millions of entries, a DataView is several times faster than the methods of a Buffer. */
export const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

/** The bytes from `start` to before `end`, not copied. */
export const bytesIn = (view: DataView, start: number, end: number): Buffer =>
  Buffer.from(view.buffer, view.byteOffset + start, end - start);

/** Like `Buffer.compare`, for this many bytes at two places. */
export function compareAt(one: DataView, oneAt: number, other: DataView, otherAt: number, length: number): number {
  let at = 0;
  for (; at + 4 <= length; at += 4) {
    const word = one.getUint32(oneAt + at);
    const otherWord = other.getUint32(otherAt + at);
    if (word !== otherWord) return word < otherWord ? -1 : 1;
  }
  for (; at < length; at += 1) {
    const difference = one.getUint8(oneAt + at) - other.getUint8(otherAt + at);
    if (difference !== 0) return difference;
  }
  return 0;
}

export function copyAt(from: DataView, fromAt: number, to: DataView, toAt: number, length: number): void {
  let at = 0;
  for (; at + 4 <= length; at += 4) to.setInt32(toAt + at, from.getInt32(fromAt + at, true), true);
  for (; at < length; at += 1) to.setUint8(toAt + at, from.getUint8(fromAt + at));
}

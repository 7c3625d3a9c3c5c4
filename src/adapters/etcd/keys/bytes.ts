/** A key or value. Text is encoded as UTF-8. */
export type Bytes = string | Uint8Array;

export const noBytes: Uint8Array = new Uint8Array();

const encoder = new TextEncoder();

export function bytesOf(text: Bytes): Uint8Array {
  return typeof text === "string" ? encoder.encode(text) : text;
}

/** A view of the same memory. */
export const bufferOf = (bytes: Uint8Array): Buffer =>
  bytes instanceof Buffer ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);

/**
 * The rangeEnd that selects all keys with this prefix when the prefix is the key. For an empty prefix, and for one that
 * contains only 0xff bytes, it is a zero byte, which means the end of all keys.
 */
export function prefixEnd(prefix: Bytes): Uint8Array {
  const end = Uint8Array.from(bytesOf(prefix));
  for (let index = end.length - 1; index >= 0; index -= 1) {
    const byte = end[index] ?? 0xff;
    if (byte === 0xff) continue;
    end[index] = byte + 1;
    return end.slice(0, index + 1);
  }
  return Uint8Array.of(0);
}

/** The key and rangeEnd for all keys with this prefix. etcd refuses an empty key, so "" starts at a zero byte. */
export const prefixRange = (prefix: Bytes): { key: Uint8Array; rangeEnd: Uint8Array } => ({
  key: prefix.length === 0 ? Uint8Array.of(0) : bytesOf(prefix),
  rangeEnd: prefixEnd(prefix),
});

/** What is sent to a script as its input. */
import { open } from "node:fs/promises";

/** Bytes, or `length` bytes of a file on this machine, which is read while it is sent. */
export type Payload = Uint8Array | { readonly file: string; readonly length: number };

const chunkSize = 262_144;

/**
 * Always yields `length` bytes, since the host's shell would take the next frames for the rest. What cannot be read is
 * sent as zeros, which the script finds by the digest.
 */
export async function* chunksOf(payload: Payload): AsyncGenerator<Uint8Array> {
  const handle = "file" in payload ? await open(payload.file).catch(() => undefined) : undefined;
  try {
    for (let sent = 0; sent < payload.length; sent += chunkSize) {
      const size = Math.min(chunkSize, payload.length - sent);
      const chunk = "file" in payload ? Buffer.alloc(size) : payload.subarray(sent, sent + size);
      await handle?.read(chunk, 0, size, sent).catch(() => undefined);
      yield chunk;
    }
  } finally {
    await handle?.close();
  }
}

/** What is sent to a script as its input. */
import { open } from "node:fs/promises";

/** Bytes, or `length` bytes of a file on this machine, which is read while it is sent. */
export type Payload = Uint8Array | { readonly file: string; readonly length: number };

/** Bytes for the shell's input. */
export interface Piece {
  readonly bytes: Uint8Array;
  /** How many bytes of the payload they stand for. */
  readonly payloadBytes: number;
}

/** Each write counts as a sign of life, so the slowest link must take one well within a request's timeout. */
const pieceBytes = 262_144;

/**
 * Always yields `length` bytes, since the host's shell would take the next frames for the rest. What cannot be read is
 * sent as zeros, which the script finds by the digest. A file's chunks take turns in two buffers, so each is valid
 * only until the one after the next is asked for.
 */
export async function* chunksOf(payload: Payload, chunkBytes: number): AsyncGenerator<Uint8Array> {
  const handle = "file" in payload ? await open(payload.file).catch(() => undefined) : undefined;
  const buffers: Buffer[] = [];
  try {
    for (let sent = 0; sent < payload.length; sent += chunkBytes) {
      const size = Math.min(chunkBytes, payload.length - sent);
      const chunk =
        "file" in payload
          ? (buffers[(sent / chunkBytes) % 2] ??= Buffer.allocUnsafe(size)).subarray(0, size).fill(0)
          : payload.subarray(sent, sent + size);
      await handle?.read(chunk, 0, size, sent).catch(() => undefined);
      yield chunk;
    }
  } finally {
    await handle?.close();
  }
}

/** The payload as it is. */
export async function* plainPieces(payload: Payload): AsyncGenerator<Piece> {
  for await (const bytes of chunksOf(payload, pieceBytes)) yield { bytes, payloadBytes: bytes.length };
}

/** Cuts bytes into pieces, among which `payloadBytes` are shared. */
export function* piecesOf(bytes: Uint8Array, payloadBytes: number): Generator<Piece> {
  const shareUpTo = (end: number): number => Math.floor((payloadBytes * end) / bytes.length);
  for (let start = 0; start < bytes.length; start += pieceBytes) {
    const end = Math.min(start + pieceBytes, bytes.length);
    yield { bytes: bytes.subarray(start, end), payloadBytes: shareUpTo(end) - shareUpTo(start) };
  }
}

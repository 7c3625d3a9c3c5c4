import type { Chunks } from "../../adapters/vault/vault.ts";

/**
 * Cut a stream into blocks of one size. Only the last one may be shorter, and it is empty only if the stream is. A block
 * that lies within one chunk is no copy, since new memory for a whole snapshot costs as much time as hashing it.
 */
export async function* blocksOf(content: Chunks, size: number): AsyncGenerator<{ block: Uint8Array; last: boolean }> {
  const pieces: Uint8Array[] = [];
  let filled = 0;
  for await (const chunk of content)
    for (let at = 0; at < chunk.length;) {
      if (filled === size) {
        yield { block: joined(pieces.splice(0)), last: false };
        filled = 0;
      }
      const piece = chunk.subarray(at, at + size - filled);
      pieces.push(piece);
      filled += piece.length;
      at += piece.length;
    }
  yield { block: joined(pieces), last: true };
}

const joined = (pieces: readonly Uint8Array[]): Uint8Array =>
  (pieces.length === 1 ? pieces[0] : undefined) ?? Buffer.concat(pieces);

/** Pass a stream on unchanged, and show each chunk to `see` first. */
export async function* tapped(content: Chunks, see: (chunk: Uint8Array) => unknown): AsyncGenerator<Uint8Array> {
  for await (const chunk of content) {
    see(chunk);
    yield chunk;
  }
}

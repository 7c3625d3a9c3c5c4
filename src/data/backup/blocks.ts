import type { Chunks } from "../../adapters/vault/vault.js";

/** Cut a stream into blocks of one size. Only the last one may be shorter, and it is empty only if the stream is. */
export async function* blocksOf(content: Chunks, size: number): AsyncGenerator<{ block: Buffer; last: boolean }> {
  let [block, filled] = [Buffer.allocUnsafe(size), 0];
  for await (const chunk of content)
    for (let at = 0; at < chunk.length;) {
      if (filled === size) {
        yield { block, last: false };
        [block, filled] = [Buffer.allocUnsafe(size), 0];
      }
      const piece = chunk.subarray(at, at + size - filled);
      block.set(piece, filled);
      filled += piece.length;
      at += piece.length;
    }
  yield { block: block.subarray(0, filled), last: true };
}

/** Pass a stream on unchanged, and show each chunk to `see` first. */
export async function* tapped(content: Chunks, see: (chunk: Uint8Array) => unknown): AsyncGenerator<Uint8Array> {
  for await (const chunk of content) {
    see(chunk);
    yield chunk;
  }
}

/**
 * Copies of many short keys or values that stay in memory. An array of its own costs each some hundred bytes, and a copy
 * in Node's shared pool would keep whatever else was read into that pool.
 */

const blockBytes = 256 * 1_024;
/** A longer one is not worth a place in a block, whose end it may leave unused. */
const mostSharedBytes = blockBytes / 16;

export class KeptBytes {
  #block: Buffer = Buffer.alloc(0);
  #used = 0;

  copy(bytes: Uint8Array): Buffer {
    if (bytes.length > mostSharedBytes) return Buffer.from(new Uint8Array(bytes).buffer);
    if (this.#used + bytes.length > this.#block.length) {
      this.#block = Buffer.alloc(blockBytes);
      this.#used = 0;
    }
    const start = this.#used;
    this.#block.set(bytes, start);
    this.#used += bytes.length;
    return this.#block.subarray(start, this.#used);
  }
}

/**
 * A hash table from bytes to a few numbers, outside of the heap. A Map of strings and objects takes several times the
 * time and memory, and holds no more than 2²⁴ keys.
 */
import { randomInt } from "node:crypto";
import { bytesIn, compareAt, copyAt, viewOf } from "../../adapters/etcd/database/byte-view.ts";

/** A row is its block's number times this, plus its place in the block. Both count words of 8 bytes. */
const blockBits = 18;
const blockWords = 1 << blockBits;
const placeMask = blockWords - 1;

function mixed(hash: number): number {
  const product = Math.imul(hash, 0x85ebca6b);
  return product ^ (product >>> 15);
}

/** A row has the length of its name, its numbers, and the name. */
export class NameTable {
  /** Number of rows. */
  size = 0;
  readonly #columns: number;
  readonly #seed = randomInt(2 ** 30);
  /** Pairs of a hash and a row; the row 0 marks a free slot. */
  #slots = new Int32Array(2 * 1_024);
  readonly #words: Float64Array[] = [];
  readonly #bytes: DataView[] = [];
  readonly #buffers: Buffer[] = [];
  /** The words in use, by block. */
  readonly #used: number[] = [];

  constructor(columns: number) {
    this.#columns = columns;
    this.#addBlock(1);
    this.#used[0] = 1;
  }

  /** The row of the name in `bytes` from `start` to before `end`. A new row has zeros. */
  rowOf(bytes: DataView, start: number, end: number): number {
    const hash = this.#hash(bytes, start, end);
    const slot = this.#slotOf(hash, bytes, start, end);
    const known = this.#slots[slot + 1] as number;
    if (known !== 0) return known;
    const row = this.#addRow(bytes, start, end);
    this.#slots[slot] = hash;
    this.#slots[slot + 1] = row;
    this.size += 1;
    if (4 * this.size > this.#slots.length) this.#grow();
    return row;
  }

  find(name: Uint8Array): number | undefined {
    return this.findAt(viewOf(name), 0, name.length);
  }

  findAt(bytes: DataView, start: number, end: number): number | undefined {
    if (this.size === 0) return undefined;
    return this.#slots[this.#slotOf(this.#hash(bytes, start, end), bytes, start, end) + 1] || undefined;
  }

  /** The numbers of a row are in this array, from `numbersAt` on. */
  numbersOf(row: number): Float64Array {
    return this.#words[row >>> blockBits] as Float64Array;
  }

  numbersAt(row: number): number {
    return (row & placeMask) + 1;
  }

  get(row: number, column: number): number {
    return this.numbersOf(row)[this.numbersAt(row) + column] as number;
  }

  add(row: number, column: number, amount: number): void {
    this.numbersOf(row)[this.numbersAt(row) + column] = this.get(row, column) + amount;
  }

  nameOf(row: number): Buffer {
    return bytesIn(this.bytesOf(row), this.nameAt(row), this.nameEnd(row));
  }

  /** One character per byte. For every row of a large table, it is faster than `nameOf`. */
  textOf(row: number): string {
    const view = this.bytesOf(row);
    const block = (this.#buffers[row >>> blockBits] ??= bytesIn(view, 0, view.byteLength));
    return block.toString("latin1", this.nameAt(row), this.nameEnd(row));
  }

  /** The name of a row is in these bytes, from `nameAt` to before `nameEnd`. */
  bytesOf(row: number): DataView {
    return this.#bytes[row >>> blockBits] as DataView;
  }

  nameAt(row: number): number {
    return 8 * ((row & placeMask) + 1 + this.#columns);
  }

  nameEnd(row: number): number {
    return this.nameAt(row) + ((this.numbersOf(row)[row & placeMask] as number) | 0);
  }

  /** In the order in which the rows were added. */
  forEach(visit: (row: number) => void): void {
    for (const [block, used] of this.#used.entries()) {
      for (let place = block === 0 ? 1 : 0; place < used;) {
        const row = (block << blockBits) | place;
        visit(row);
        place = (this.nameEnd(row) + 7) >>> 3;
      }
    }
  }

  /** It has a random start, so that a file cannot easily choose its collisions. */
  #hash(bytes: DataView, start: number, end: number): number {
    let hash = this.#seed;
    let at = start;
    for (; at + 4 <= end; at += 4) hash = mixed(hash ^ bytes.getInt32(at, true));
    for (; at < end; at += 1) hash = mixed(hash ^ bytes.getUint8(at));
    return mixed(hash + end - start);
  }

  /** The slot that has this name, or else the free one for it. */
  #slotOf(hash: number, bytes: DataView, start: number, end: number): number {
    const slots = this.#slots;
    const mask = slots.length - 1;
    for (let slot = (hash << 1) & mask; ; slot = (slot + 2) & mask) {
      const row = slots[slot + 1] as number;
      if (row === 0 || (slots[slot] === hash && this.#isNamed(row, bytes, start, end))) return slot;
    }
  }

  #isNamed(row: number, bytes: DataView, start: number, end: number): boolean {
    const at = this.nameAt(row);
    return this.nameEnd(row) - at === end - start && compareAt(this.bytesOf(row), at, bytes, start, end - start) === 0;
  }

  #addRow(bytes: DataView, start: number, end: number): number {
    const words = 1 + this.#columns + ((end - start + 7) >>> 3);
    if ((this.#used[this.#used.length - 1] as number) + words > blockWords) this.#addBlock(words);
    const block = this.#used.length - 1;
    const place = this.#used[block] as number;
    const row = (block << blockBits) | place;
    this.#used[block] = place + words;
    this.numbersOf(row)[place] = end - start;
    copyAt(bytes, start, this.bytesOf(row), this.nameAt(row), end - start);
    return row;
  }

  /** A name that is longer than a block gets a longer block of its own. */
  #addBlock(leastWords: number): void {
    if (this.#words.length === 2 ** (32 - blockBits)) throw new RangeError("the names of the keys exceed 32 GiB");
    const words = new Float64Array(Math.max(blockWords, leastWords));
    this.#words.push(words);
    this.#bytes.push(new DataView(words.buffer));
    this.#used.push(0);
  }

  #grow(): void {
    const old = this.#slots;
    const slots = new Int32Array(2 * old.length);
    const mask = slots.length - 1;
    for (let from = 0; from < old.length; from += 2) {
      if (old[from + 1] === 0) continue;
      let slot = ((old[from] as number) << 1) & mask;
      while (slots[slot + 1] !== 0) slot = (slot + 2) & mask;
      slots[slot] = old[from] as number;
      slots[slot + 1] = old[from + 1] as number;
    }
    this.#slots = slots;
  }
}

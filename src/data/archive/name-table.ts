/** Names and sizes of objects in 32 bytes each. As strings and objects, the million of a month would take 500 MB. */
import { endings, type ObjectName } from "./segment-name.ts";

const rowBytes = 32;
const offset = { first: 0, last: 8, epoch: 16, id: 20, ending: 24, size: 28 };
const largestSize = 0xffff_ffff;

export class NameTable {
  #view = new DataView(new ArrayBuffer(64 * rowBytes));
  #rows = 0;

  add({ first, last, epoch, id, ending }: ObjectName, size: number): void {
    const start = this.#rows * rowBytes;
    if (start === this.#view.byteLength) {
      const larger = new Uint8Array(2 * start);
      larger.set(new Uint8Array(this.#view.buffer));
      this.#view = new DataView(larger.buffer);
    }
    this.#view.setBigUint64(start + offset.first, first);
    this.#view.setBigUint64(start + offset.last, last);
    this.#view.setUint32(start + offset.epoch, epoch);
    this.#view.setUint32(start + offset.id, id);
    this.#view.setUint32(start + offset.ending, endings.indexOf(ending));
    this.#view.setUint32(start + offset.size, Math.min(size, largestSize));
    this.#rows += 1;
  }

  first(row: number): bigint {
    return this.#view.getBigUint64(row * rowBytes + offset.first);
  }

  last(row: number): bigint {
    return this.#view.getBigUint64(row * rowBytes + offset.last);
  }

  size(row: number): number {
    return this.#word(row, offset.size);
  }

  ending(row: number): ObjectName["ending"] {
    return endings[this.#word(row, offset.ending)] ?? ".jsonl";
  }

  name(row: number): ObjectName {
    return {
      first: this.first(row),
      last: this.last(row),
      epoch: this.#word(row, offset.epoch),
      id: this.#word(row, offset.id),
      ending: this.ending(row),
    };
  }

  hasSameStem(row: number, other: number): boolean {
    return this.#compare(row, other, offset.ending) === 0;
  }

  /** The numbers of the rows, by first and last revision, epoch, ID and ending. Each name is there once. */
  sortedRows(): Uint32Array {
    const rows = new Uint32Array(this.#rows).map((_, row) => row);
    rows.sort((row, other) => this.#compare(row, other, offset.size));
    let distinct = 0;
    for (const row of rows)
      if (distinct === 0 || this.#compare(row, rows[distinct - 1] ?? 0, offset.size) !== 0) rows[distinct++] = row;
    return rows.subarray(0, distinct);
  }

  #word(row: number, at: number): number {
    return this.#view.getUint32(row * rowBytes + at);
  }

  /** Compares the fields before the offset `end`. They are big-endian, so their words sort as they do. */
  #compare(row: number, other: number, end: number): number {
    for (let at = 0; at < end; at += 4) {
      const difference = this.#word(row, at) - this.#word(other, at);
      if (difference !== 0) return difference;
    }
    return 0;
  }
}

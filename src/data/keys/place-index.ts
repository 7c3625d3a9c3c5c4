/** Where the value of each key is. A Map of names and objects took three times the time and the memory. */
import { viewOf } from "../../adapters/etcd/database/byte-view.ts";
import type { Place } from "../../adapters/etcd/database/key-index.ts";
import { NameTable } from "./name-table.ts";

/** A number of 64 bits takes two columns. A key without a file is deleted. */
const column = { file: 0, position: 1, length: 2, order: 3, version: 4, revision: 5, lease: 7 } as const;
const columns = 9;

export class PlaceIndex {
  /** The number of keys that exist. */
  size = 0;
  readonly #table = new NameTable(columns);
  /** Numbered from 1. */
  readonly #files: Place["file"][] = [];

  get(key: Uint8Array): Place | undefined {
    const row = this.#table.find(key);
    return row === undefined ? undefined : this.#placeIn(row);
  }

  /** @param place undefined for a deletion */
  set(key: Uint8Array, place: Place | undefined): void {
    this.setAt(viewOf(key), 0, key.length, place);
  }

  /** For the key in `bytes` from `start` to before `end`. */
  setAt(bytes: DataView, start: number, end: number, place: Place | undefined): void {
    const row = this.#table.rowOf(bytes, start, end);
    const numbers = this.#table.numbersOf(row);
    const at = this.#table.numbersAt(row);
    this.size += Number(place !== undefined) - Number(numbers[at + column.file] !== 0);
    numbers[at + column.file] = 0;
    if (place === undefined) return;
    numbers[at + column.file] = this.#files.indexOf(place.file) + 1 || this.#files.push(place.file);
    numbers[at + column.position] = place.position;
    numbers[at + column.length] = place.length;
    numbers[at + column.order] = place.order;
    numbers[at + column.version] = Number(place.version);
    setLong(numbers, at + column.revision, place.revision);
    setLong(numbers, at + column.lease, place.lease);
  }

  /** As `nameOf` writes them, in no order. */
  names(): string[] {
    return this.#rows().map((row) => this.#table.textOf(row));
  }

  /** In no order. */
  places(): Generator<Place, void> {
    return this.#placesIn(this.#rows());
  }

  /** In the order in which they were written. */
  placesByRevision(): Generator<Place, void> {
    const table = this.#table;
    const compare = (one: number, other: number, at: number): number => table.get(one, at) - table.get(other, at);
    const rows = this.#rows().sort(
      (one, other) =>
        compare(one, other, column.revision) ||
        compare(one, other, column.revision + 1) ||
        compare(one, other, column.order),
    );
    return this.#placesIn(rows);
  }

  #rows(): number[] {
    const rows: number[] = [];
    this.#table.forEach((row) => {
      if (this.#table.get(row, column.file) !== 0) rows.push(row);
    });
    return rows;
  }

  *#placesIn(rows: readonly number[]): Generator<Place, void> {
    for (const row of rows) {
      const place = this.#placeIn(row);
      if (place !== undefined) yield place;
    }
  }

  #placeIn(row: number): Place | undefined {
    const table = this.#table;
    const file = this.#files[table.get(row, column.file) - 1];
    const long = (at: number): bigint => longOf(table.get(row, at), table.get(row, at + 1));
    return (
      file && {
        file,
        position: table.get(row, column.position),
        length: table.get(row, column.length),
        revision: long(column.revision),
        order: table.get(row, column.order),
        lease: long(column.lease),
        version: BigInt(table.get(row, column.version)),
      }
    );
  }
}

/** The upper half comes first, with the sign. */
function setLong(numbers: Float64Array, at: number, value: bigint): void {
  numbers[at] = Number(value >> 32n);
  numbers[at + 1] = Number(BigInt.asUintN(32, value));
}

const longOf = (upper: number, lower: number): bigint => (BigInt(upper) << 32n) + BigInt(lower);

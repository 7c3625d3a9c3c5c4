/** Sums keys up by their prefixes. Its memory grows with the number of prefixes only. */
import { bytesIn, viewOf } from "../../../adapters/etcd/database/byte-view.ts";
import { bytesOf } from "../../../adapters/etcd/keys/bytes.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { parseObjectKey } from "../../kubernetes/object-key.ts";
import { selectionOf, type Selection } from "../../kubernetes/selection.ts";
import { NameTable } from "../name-table.ts";
import { Ranking } from "./ranking.ts";
import type { Amounts, NamedAmounts, Usage, UsageChoice } from "./usage.ts";

const slash = 0x2f;
const column = { keys: 0, bytes: 1, writes: 2, revisions: 3, storedBytes: 4 } as const;

export class Tally {
  readonly prefix: Uint8Array;
  readonly selection: Selection | undefined;
  readonly top: number;
  readonly #depth: number;
  readonly #hasHistory: boolean;
  readonly #prefixes = new NameTable(Object.keys(column).length);
  readonly #largest: Ranking;
  readonly #mostRewritten: Ranking;

  /** @param hasHistory the amounts have `revisions` and `storedBytes` @throws QuorateError E_USAGE */
  constructor({ prefix = "", depth = 2, top = 10, objects }: UsageChoice, hasHistory: boolean) {
    if (!Number.isInteger(depth) || depth < 0 || !Number.isInteger(top) || top < 1)
      throw new QuorateError("E_USAGE", "--depth takes a whole number from 0, and --top one from 1");
    this.prefix = bytesOf(prefix);
    this.selection = objects && selectionOf(objects);
    this.#depth = depth;
    this.top = top;
    this.#hasHistory = hasHistory;
    this.#largest = new Ranking(top, (one, other) => one.bytes - other.bytes);
    this.#mostRewritten = new Ranking(
      top,
      (one, other) => (one.revisions ?? 0) - (other.revisions ?? 0) || one.writes - other.writes,
    );
  }

  /** Count one key, whose name is in `bytes` from `start` to before `end`. No argument is kept. */
  add(key: Amounts, bytes: DataView, start: number, end: number): void {
    const table = this.#prefixes;
    const groupEnd = this.#groupEnd(bytes, start, end);
    if (groupEnd === undefined) return;
    const row = table.rowOf(bytes, start, groupEnd);
    table.add(row, column.keys, key.keys);
    table.add(row, column.bytes, key.bytes);
    table.add(row, column.writes, key.writes);
    table.add(row, column.revisions, key.revisions ?? 0);
    table.add(row, column.storedBytes, key.storedBytes ?? 0);
    if (key.keys > 0) this.#largest.offer(key, bytes, start, end);
    if (key.writes > 1 || (key.revisions ?? 0) > 1) this.#mostRewritten.offer(key, bytes, start, end);
  }

  /** The prefix for which a key counts; undefined when it is not chosen. */
  groupOf(key: Uint8Array): Pick<NamedAmounts, "name" | "resource"> | undefined {
    const end = this.#groupEnd(viewOf(key), 0, key.length);
    return end === undefined ? undefined : this.#withResource({ name: key.subarray(0, end) });
  }

  result(): Omit<Usage, "source" | "revision"> {
    const table = this.#prefixes;
    const ranking = new Ranking(
      this.top,
      (one, other) => (one.storedBytes ?? one.bytes) - (other.storedBytes ?? other.bytes),
    );
    let total = this.#amounts(() => 0);
    table.forEach((row) => {
      const amounts = this.#amounts((name) => table.get(row, column[name]));
      total = this.#amounts((name) => (total[name] ?? 0) + (amounts[name] ?? 0));
      ranking.offer(amounts, table.bytesOf(row), table.nameAt(row), table.nameEnd(row));
    });
    const prefixes = ranking.highest().map((one) => this.#withResource(one));
    const others = this.#amounts((name) => prefixes.reduce((rest, one) => rest - (one[name] ?? 0), total[name] ?? 0));
    return {
      total,
      prefixes,
      others: { ...others, prefixes: table.size - prefixes.length },
      largest: this.#largest.highest(),
      mostRewritten: this.#mostRewritten.highest(),
    };
  }

  #amounts(valueOf: (name: keyof Amounts) => number): Amounts {
    return {
      keys: valueOf("keys"),
      bytes: valueOf("bytes"),
      writes: valueOf("writes"),
      revisions: this.#hasHistory ? valueOf("revisions") : undefined,
      storedBytes: this.#hasHistory ? valueOf("storedBytes") : undefined,
    };
  }

  #groupEnd(bytes: DataView, start: number, end: number): number | undefined {
    return this.selection === undefined ? this.#prefixEnd(bytes, start, end) : this.#kindEnd(bytes, start, end);
  }

  /** Behind the folder of the object's kind; undefined for a key that is not chosen. */
  #kindEnd(bytes: DataView, start: number, end: number): number | undefined {
    const object = this.selection?.objectOf(bytesIn(bytes, start, end).toString("latin1"));
    if (object === undefined) return undefined;
    return end - object.name.length - (object.namespace === undefined ? 0 : object.namespace.length + 1);
  }

  #withResource<T extends Pick<NamedAmounts, "name" | "resource">>(prefix: T): T {
    const object = this.selection && parseObjectKey(this.selection.root, `${Buffer.from(prefix.name).toString()}name`);
    return object === undefined ? prefix : { ...prefix, resource: object.resource };
  }

  /** Behind the last slash that counts. A slash right after the chosen prefix begins no part. */
  #prefixEnd(bytes: DataView, start: number, end: number): number {
    const first = start + this.prefix.length;
    let prefixEnd = first;
    for (let at = first, parts = 0; at < end && parts < this.#depth; at += 1) {
      if (bytes.getUint8(at) !== slash) continue;
      prefixEnd = at + 1;
      if (at > first) parts += 1;
    }
    return prefixEnd;
  }
}

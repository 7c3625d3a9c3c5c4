/** Keeps the highest few of many items. Of equal ones the lower name wins, so the order of arrival does not matter. */
import { bytesIn, compareAt, viewOf } from "../../../adapters/etcd/database/byte-view.ts";
import type { Amounts, NamedAmounts } from "./usage.ts";

export class Ranking {
  readonly #length: number;
  readonly #compare: (one: Amounts, other: Amounts) => number;
  #items: NamedAmounts[] = [];
  /** What an item has to beat, once the list is full. */
  #lowest: { readonly item: NamedAmounts; readonly name: DataView } | undefined;

  /** @param compare above 0 when the first item ranks higher */
  constructor(length: number, compare: (one: Amounts, other: Amounts) => number) {
    this.#length = length;
    this.#compare = compare;
  }

  /** The name is in `bytes`, from `start` to before `end`. The arguments are copied if they are kept. */
  offer(amounts: Amounts, bytes: DataView, start: number, end: number): void {
    if (!this.#mayRank(amounts, bytes, start, end)) return;
    this.#items.push({ ...amounts, name: Buffer.from(bytesIn(bytes, start, end)) });
    if (this.#items.length < 2 * this.#length) return;
    this.#items = this.highest();
    const item = this.#items.at(-1);
    this.#lowest = item && { item, name: viewOf(item.name) };
  }

  highest(): NamedAmounts[] {
    return this.#items
      .sort((one, other) => this.#compare(other, one) || Buffer.compare(one.name, other.name))
      .slice(0, this.#length);
  }

  #mayRank(amounts: Amounts, bytes: DataView, start: number, end: number): boolean {
    if (this.#lowest === undefined) return true;
    const { item, name } = this.#lowest;
    const shared = Math.min(item.name.length, end - start);
    return (this.#compare(amounts, item) || compareAt(name, 0, bytes, start, shared)) >= 0;
  }
}

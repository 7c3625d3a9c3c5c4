/** The results of work that is asked for again and again. Only so many are kept, since `quorate serve` runs for months. */
export class RecentValues<Value> {
  readonly #values = new Map<string, Value>();
  readonly #most: number;

  constructor(most: number) {
    this.#most = most;
  }

  /** @param key has all that the value depends on @param make nothing is kept if it throws */
  of(key: string, make: () => Value): Value {
    const value = this.#values.get(key) ?? make();
    // A map keeps its order, so the one that was used longest ago comes first.
    this.#values.delete(key);
    this.#values.set(key, value);
    const [oldest] = this.#values.keys();
    if (oldest !== undefined && this.#values.size > this.#most) this.#values.delete(oldest);
    return value;
  }

  forget(key: string): void {
    this.#values.delete(key);
  }
}

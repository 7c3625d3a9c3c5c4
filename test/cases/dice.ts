import { createHash } from "node:crypto";

/** The same seed always gives the same choices. */
export class Dice {
  readonly #seed: string | number;
  #throws = 0;

  constructor(seed: string | number) {
    this.#seed = seed;
  }

  below(end: number): number {
    this.#throws += 1;
    return createHash("sha256").update(`${this.#seed} ${this.#throws}`).digest().readUInt32BE() % end;
  }

  oneIn(count: number): boolean {
    return this.below(count) === 0;
  }

  of<T>(values: readonly T[]): T {
    if (values.length === 0) throw new Error("there is nothing to choose from");
    return values[this.below(values.length)]!;
  }

  oneOf<T>(...values: readonly T[]): T {
    return this.of(values);
  }
}

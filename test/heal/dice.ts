/** The random choices of one simulation. */
import { createHash } from "node:crypto";

export const names = ["a", "b", "c"] as const;

export class Dice {
  #throws = 0;
  private readonly seed: number;
  private readonly graceMs: number;

  constructor(seed: number, graceMs: number) {
    this.seed = seed;
    this.graceMs = graceMs;
  }

  between(low: number, high: number): number {
    const share =
      createHash("sha256")
        .update(`${this.seed} ${this.#throws++}`)
        .digest()
        .readUInt32BE() /
      2 ** 32;
    return low + share * (high - low);
  }

  pick<T>(among: readonly T[]): T {
    return among[Math.floor(this.between(0, among.length))]!;
  }

  /** One member as often as several. */
  someMembers(): string[] {
    const first = this.pick(names);
    return this.pick([true, false]) ? [first] : names.filter((name) => name === first || this.pick([true, false]));
  }

  /** Milliseconds: long enough for a plan to be made, and up to a second short of the grace period. */
  brief(): number {
    return this.between(0.4 * this.graceMs, this.graceMs - 1_000);
  }

  long(): number {
    return this.between(1.3 * this.graceMs, 2 * this.graceMs);
  }
}

import { messageOf } from "../problems.ts";
import type { Freshness } from "../state.ts";

/** Time for the observation itself, when members or hosts use up their timeouts. */
const slackMs = 30_000;

/** The last observation of one source, with its age. */
export class Reading<T extends object> {
  value: T | undefined;
  #at: number | undefined;
  #error: string | undefined;
  #forgotten = 0;
  private readonly everyMs: number;

  constructor(everyMs: number) {
    this.everyMs = everyMs;
  }

  /** The earlier value stays when `observe` throws, and the error is thrown again. */
  async take(observe: () => Promise<T & { readonly error?: string | undefined }>): Promise<T> {
    const forgotten = this.#forgotten;
    try {
      const value = await observe();
      if (forgotten !== this.#forgotten) return value;
      [this.value, this.#at, this.#error] = [value, Date.now(), value.error];
      return value;
    } catch (error) {
      this.#error = messageOf(error);
      throw error;
    }
  }

  /** For a value that is known to be outdated. An observation that has begun already is dropped too. */
  forget(): void {
    this.#forgotten += 1;
    this.value = undefined;
    this.#at = undefined;
    this.#error = undefined;
  }

  get staleAfterMs(): number {
    return 3 * this.everyMs + slackMs;
  }

  get freshness(): Freshness {
    const stale = this.#at === undefined || Date.now() - this.#at > this.staleAfterMs;
    return { at: this.#at, everyMs: this.everyMs, stale, error: this.#error };
  }

  /** The value, unless it is stale. */
  get fresh(): T | undefined {
    return this.freshness.stale ? undefined : this.value;
  }
}

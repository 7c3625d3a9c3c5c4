import type { Clock } from "../../src/base/time/clock.ts";

/** Milliseconds after which a wait counts as endless. */
const timeoutMs = 24 * 3_600_000;

interface Sleeper {
  readonly at: number;
  readonly wake: () => void;
}

/**
 * Time passes only when all code sleeps: then it jumps to the end of the next sleep. So a run that waits for minutes
 * ends at once, in an order that does not depend on the machine.
 */
export class FakeClock implements Clock {
  readonly #start: number;
  #now: number;
  #sleepers: Sleeper[] = [];
  #turning = false;
  /** Number of sleeps, with which tests detect polling that is too frequent. */
  sleeps = 0;

  constructor(start = Date.UTC(2026, 10, 22, 10, 0, 0)) {
    this.#start = start;
    this.#now = start;
  }

  now(): number {
    return this.#now;
  }

  /** Milliseconds since the clock was created. */
  elapsed(): number {
    return this.#now - this.#start;
  }

  advance(milliseconds: number): void {
    this.#now += milliseconds;
  }

  sleep(milliseconds: number, signal?: AbortSignal): Promise<void> {
    if (signal?.aborted === true) return Promise.resolve();
    if (this.elapsed() > timeoutMs)
      return Promise.reject(new Error("a day has passed on the fake clock: something waits endlessly"));
    this.sleeps += 1;
    return new Promise((resolve) => {
      const sleeper: Sleeper = { at: this.#now + Math.max(0, milliseconds), wake: resolve };
      const later = this.#sleepers.findIndex((other) => other.at > sleeper.at);
      this.#sleepers.splice(later < 0 ? this.#sleepers.length : later, 0, sleeper);
      signal?.addEventListener("abort", () => {
        this.#sleepers = this.#sleepers.filter((other) => other !== sleeper);
        resolve();
      });
      this.#turn();
    });
  }

  /** Wakes one sleeper per turn of the event loop, so that its work is done before the next one wakes. */
  #turn(): void {
    if (this.#turning || this.#sleepers.length === 0) return;
    this.#turning = true;
    setImmediate(() => {
      this.#turning = false;
      const next = this.#sleepers.shift();
      if (next !== undefined) {
        this.#now = Math.max(this.#now, next.at);
        next.wake();
      }
      this.#turn();
    });
  }
}

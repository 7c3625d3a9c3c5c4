/** A client that keeps writing new keys, and knows which writes were acknowledged. */
import { setTimeout as pause } from "node:timers/promises";

/** @param count of the attempts before @returns whether the write was acknowledged */
export type Put = (key: string, count: number) => Promise<boolean>;

export const writtenPrefix = "/written/";

export class Writer {
  acknowledged: string[] = [];
  /** Once this has ended, `put` has returned for every write that was acknowledged before. */
  attempt: Promise<unknown> = Promise.resolve();
  #inARow = 0;
  #mostInARow = 0;
  #isStopped = false;
  #running: Promise<void> | undefined;

  start(pauseMs: number, put: Put, prefix: string = writtenPrefix): void {
    this.#running = this.#write(pauseMs, put, prefix);
  }

  /** The attempts that have failed since the last one that was acknowledged. */
  get failuresInARow(): number {
    return this.#inARow;
  }

  /** @returns the most attempts that have failed in a row since the last call */
  takeFailures(): number {
    const most = this.#mostInARow;
    this.#mostInARow = 0;
    return most;
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#running;
  }

  async #write(pauseMs: number, put: Put, prefix: string): Promise<void> {
    for (let count = 0; !this.#isStopped; count += 1) {
      const key = `${prefix}${count}`;
      this.attempt = put(key, count).then((isAcknowledged) => {
        if (isAcknowledged) this.acknowledged.push(key);
        this.#inARow = isAcknowledged ? 0 : this.#inARow + 1;
        this.#mostInARow = Math.max(this.#mostInARow, this.#inARow);
      });
      await this.attempt;
      await pause(pauseMs);
    }
  }
}

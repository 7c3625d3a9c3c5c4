/** Runs the merges of a writer beside it, one at a time, so that no change waits for them. */
import type { Backup } from "../backup/backup.ts";
import { asFailure } from "../backup/failure.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Writer } from "./follow.ts";
import { mergeChain, type ChainMergeOptions } from "./merge.ts";

export class Merger {
  readonly #writer: Pick<Writer, "store" | "warn">;
  readonly #stop = new AbortController();
  readonly #signal: AbortSignal;
  #queue: Promise<void> = Promise.resolve();
  #waiting = 0;
  #failure: Error | undefined;

  constructor(writer: Pick<Writer, "store" | "warn" | "signal">) {
    this.#writer = writer;
    this.#signal = AbortSignal.any([this.#stop.signal, ...(writer.signal === undefined ? [] : [writer.signal])]);
  }

  get isBusy(): boolean {
    return this.#waiting > 0;
  }

  /** Failures of vaults become warnings. @throws any other error of an earlier merge */
  start(backup: Backup, options: Pick<ChainMergeOptions, "isComplete" | "mostSegments">): void {
    if (this.#failure !== undefined) throw this.#failure;
    const { store, warn } = this.#writer;
    const merge = async (): Promise<void> => {
      for (const { vault } of backup.copies)
        await mergeChain(store, vault, backup, { ...options, warn, signal: this.#signal }).catch((error: unknown) => {
          if (!(error instanceof QuorateError && error.code === "E_INTERRUPTED")) warn(asFailure(error));
        });
    };
    this.#waiting += 1;
    this.#queue = this.#queue.then(merge).finally(() => (this.#waiting -= 1));
    this.#queue.catch((error: Error) => (this.#failure = error));
  }

  /** Resolves when every merge that was started has ended. */
  finish(): Promise<void> {
    return this.#queue;
  }

  stop(): Promise<void> {
    this.#stop.abort();
    return this.#queue;
  }
}

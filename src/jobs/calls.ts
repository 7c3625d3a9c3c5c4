/** The calls that are going on with one cluster, so that closing can end them. */
import { QuorateError } from "../base/errors/errors.ts";
import { withAccess } from "../world/access.ts";
import type { Context } from "./connect/context.ts";

export class Calls {
  readonly #running = new Map<AbortController, Promise<unknown>>();
  #closed = false;
  private readonly contextFor: (call: string) => Context;

  /** @param contextFor makes a new context for a call with this name */
  constructor(contextFor: (call: string) => Context) {
    this.contextFor = contextFor;
  }

  /** @param job gets a signal that is aborted with `signal`, and at `close` */
  async run<T>(
    call: string,
    signal: AbortSignal | undefined,
    job: (context: Context, signal: AbortSignal) => Promise<T>,
  ): Promise<T> {
    if (this.#closed)
      throw new QuorateError("E_USAGE", `${call}: the cluster is closed`, {
        next: "call `open()` again, and use the cluster that it returns",
      });
    const stop = new AbortController();
    const ending = signal ? AbortSignal.any([signal, stop.signal]) : stop.signal;
    const result = withAccess(() => job(this.contextFor(call), ending));
    this.#running.set(stop, result);
    return result.finally(() => this.#running.delete(stop));
  }

  async close(): Promise<void> {
    this.#closed = true;
    for (const stop of this.#running.keys()) stop.abort();
    await Promise.allSettled(this.#running.values());
  }
}

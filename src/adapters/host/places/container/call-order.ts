/**
 * Callers send a host several calls without waiting, and rely on their order. A shell keeps that order by itself, but a
 * container's runtime is another program.
 */
export class CallOrder {
  readonly #underWay = new Set<Promise<unknown>>();
  #lastAlone: Promise<unknown> | undefined;

  /** Begins when the calls of `alone` before it have ended, and fails with them. */
  inShell<T>(call: () => Promise<T>): Promise<T> {
    return this.#track(Promise.resolve(this.#lastAlone).then(call));
  }

  /** Begins when all calls before it have ended, and fails with them. */
  alone(call: () => Promise<void>): Promise<void> {
    const ended = this.#track(Promise.all(this.#underWay).then(call));
    this.#lastAlone = ended;
    return ended;
  }

  /** Resolves when the calls of `alone` so far have ended, in whichever way. */
  async afterAlone(): Promise<void> {
    await this.#lastAlone?.catch(() => undefined);
  }

  #track<T>(call: Promise<T>): Promise<T> {
    const forget = (): void => {
      this.#underWay.delete(call);
      if (this.#lastAlone === call) this.#lastAlone = undefined;
    };
    this.#underWay.add(call);
    call.then(forget, forget);
    return call;
  }
}

/** Work that is repeated at a pace, and a limit for work that is done at once. */
import { withoutAccess } from "../../world/access.ts";
import { asNobody } from "../../world/actor.ts";

export interface Loop {
  /** Start the next turn now, or right after the current one. */
  wake(): void;
  /** Resolves when the current turn has ended. */
  stop(): Promise<void>;
}

/** Longer timers fire at once in Node. */
const longestTimerMs = 2 ** 31 - 1;

/** Turns never overlap. @param turn must not reject. @param pauseMs from the end of one turn to the next */
export function repeat(turn: () => Promise<void>, pauseMs: () => number, firstAfterMs = 0): Loop {
  let timer = setTimeout(begin, firstAfterMs);
  let current: Promise<void> | undefined;
  let [again, stopped] = [false, false];
  function after(milliseconds: number): void {
    clearTimeout(timer);
    if (!stopped) timer = setTimeout(begin, Math.min(milliseconds, longestTimerMs));
  }
  function begin(): void {
    again = false;
    // A run may have woken the loop, and may end before this turn.
    current = Promise.resolve()
      .then(() => withoutAccess(() => asNobody(turn)))
      .finally(() => {
        current = undefined;
        after(again ? 0 : pauseMs());
      });
  }
  return {
    wake() {
      again = true;
      if (current === undefined) after(0);
    },
    async stop() {
      stopped = true;
      clearTimeout(timer);
      await current;
    },
  };
}

export type Limit = <T>(work: () => Promise<T>) => Promise<T>;

/** At most `most` at once; the others wait in order. */
export function limitOf(most: number): Limit {
  const waiting: (() => void)[] = [];
  let busy = 0;
  return async (work) => {
    if (busy < most) busy += 1;
    else await new Promise<void>((resolve) => waiting.push(resolve));
    try {
      return await work();
    } finally {
      if (waiting.length === 0) busy -= 1;
      waiting.shift()?.();
    }
  };
}

/** Calls a test at each step boundary: before and after the action of each step. */
import { AsyncLocalStorage } from "node:async_hooks";
import { kinds } from "../../src/engine/steps/kinds.ts";

/** The callback of each run, because tests have several concurrent runs. */
const boundary = new AsyncLocalStorage<() => void>();

for (const kind of Object.values(kinds)) {
  const { run } = kind;
  Object.assign(kind, {
    run: async (...given: Parameters<typeof run>) => {
      boundary.getStore()?.();
      await run(...given);
      boundary.getStore()?.();
    },
  });
}

export const atEachBoundary = <T>(callback: () => void, work: () => Promise<T>): Promise<T> =>
  boundary.run(callback, work);

/** Kills this process at the n-th boundary, counted from 1. */
export function crashingAt<T>(at: number, work: () => Promise<T>): Promise<T> {
  let passed = 0;
  return atEachBoundary(() => {
    passed += 1;
    if (passed === at) process.kill(process.pid, "SIGKILL");
  }, work);
}

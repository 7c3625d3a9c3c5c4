import { setTimeout as pause } from "node:timers/promises";
import type { Clock } from "../base/time/clock.ts";
import { milliseconds } from "../base/time/monotonic.ts";

export const clock: Clock = {
  now: () => Date.now(),
  elapsed: milliseconds,
  // An abort ends the sleep without an error.
  sleep: (milliseconds, signal) => pause(milliseconds, undefined, { signal }).catch(() => undefined),
};

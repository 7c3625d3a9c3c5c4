/** Notices when this process does not get to run, as on an overloaded machine. Its clients then miss their answers. */
import { milliseconds } from "../../base/time/monotonic.js";

export interface Delay {
  readonly from: number;
  readonly to: number;
}

const tickMs = 50;
/** Half of the shortest attempt of a client. */
const shortestDelayMs = 250;
/** The time for which a client retries at least, and for which its lease lasts. */
const windowMs = 10_000;

/** @returns a function that ends the measurement, and returns the delays */
export function recordDelays(): () => readonly Delay[] {
  const delays: Delay[] = [];
  let last = milliseconds();
  const tick = (): void => {
    const from = last + tickMs;
    const to = milliseconds();
    if (to - from >= shortestDelayMs) delays.push({ from, to });
    last = to;
  };
  const timer = setInterval(tick, tickMs).unref();
  return () => {
    clearInterval(timer);
    tick();
    return delays;
  };
}

/** Whether the delays took half of the time that a request has. */
export function wasHeldUp(delays: readonly Delay[]): boolean {
  return delays.some(({ from: start }, index) => {
    const parts = delays.slice(index).map(({ from, to }) => Math.max(0, Math.min(to, start + windowMs) - from));
    return parts.reduce((sum, part) => sum + part, 0) >= windowMs / 2;
  });
}

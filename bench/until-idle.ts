import { cpus } from "node:os";
import { setTimeout as pause } from "node:timers/promises";

const sampleMs = 500;
const mostSamples = 120;

const busyMs = (): number => cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys, 0);

/** Waits until the machine uses less than a quarter of one core, for a minute at most. */
export async function untilIdle(): Promise<void> {
  for (let sample = 0; sample < mostSamples; sample += 1) {
    const before = busyMs();
    await pause(sampleMs);
    if (busyMs() - before < sampleMs / 4) return;
  }
}

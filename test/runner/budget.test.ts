/** CI must stay short enough to be run before every change. So a new slow file in the gate has to displace another. */
import { expect, test } from "vitest";
import { readDurations } from "./durations.js";
import { filesOf } from "./files.js";
import { jobsOf, scriptsOf, type Job } from "./jobs.js";
import { fits } from "./queue.js";

const durations = readDurations();
const quick = jobsOf(filesOf("quick"), scriptsOf.quick, durations);
const gate = jobsOf(filesOf("gate"), scriptsOf.gate, durations);

/** To install the dependencies, to build, and to check the caches. */
const preparationMinutes = 1;

/** Takes the jobs through the queue of a machine with two cores. */
function minutesOf(jobs: readonly Pick<Job, "weight" | "expectedSeconds">[]): number {
  let now = 0;
  let running: { end: number; weight: number }[] = [];
  const weights = () => running.map(({ weight }) => weight);
  for (const { weight, expectedSeconds } of jobs) {
    while (!fits(weight, weights(), 2)) {
      now = Math.min(...running.map(({ end }) => end));
      running = running.filter(({ end }) => end > now);
    }
    running.push({ end: now + expectedSeconds, weight });
  }
  return Math.max(...running.map(({ end }) => end)) / 60;
}

test("jobs overlap as far as their weights fit", () => {
  const minute = (weight: number) => ({ weight, expectedSeconds: 60 });
  expect(minutesOf([minute(1), minute(1), minute(0.5), minute(Infinity), minute(0.5)])).toBe(4);
});

test("every job of CI has a committed duration; `npm run test:all -- --write-durations` writes them", () => {
  expect([...quick, ...gate].map(({ name }) => name).filter((name) => durations[name] === undefined)).toEqual([]);
});

test("`npm test` takes at most 6 minutes", () => {
  expect(preparationMinutes + minutesOf(quick)).toBeLessThanOrEqual(6);
});

test("`npm test` and the gate take at most 35 minutes", () => {
  expect(preparationMinutes + minutesOf(quick) + minutesOf(gate)).toBeLessThanOrEqual(35);
});

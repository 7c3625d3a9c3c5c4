/** Splits a set into parts of about the same duration. Only the files and their committed durations decide. Pure. */
import type { Job } from "./jobs.ts";

/** This is part `index` of `count`, counted from 1. */
export interface Part {
  readonly index: number;
  readonly count: number;
}

/** The durations were measured on two cores, and a job that runs alone takes both. */
export const coreSecondsOf = ({ weight, expectedSeconds }: Job): number => Math.min(weight, 2) * expectedSeconds;

/** Each job, from the longest on, goes to the part that has the least so far. */
export function jobsOfPart(jobs: readonly Job[], { index, count }: Part): Job[] {
  const loads = Array.from({ length: Math.min(count, jobs.length) }, () => 0);
  const longestFirst = jobs.toSorted(
    (one, other) => coreSecondsOf(other) - coreSecondsOf(one) || (one.name < other.name ? -1 : 1),
  );
  const taken: Job[] = [];
  for (const job of longestFirst) {
    const least = Math.min(...loads);
    const at = loads.indexOf(least);
    loads[at] = least + coreSecondsOf(job);
    if (at === index - 1) taken.push(job);
  }
  return taken;
}

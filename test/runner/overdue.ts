/** The order of `test:all -- --minutes N`, in which short runs take every file in turn. Pure. */
import type { Job } from "./jobs.ts";
import type { Entry } from "./ledger.ts";
import { coreSecondsOf } from "./parts.ts";

/** Sorts before every date. */
const never = "";

/** @returns the day in UTC of each name's last pass, on any tree */
function daysOfLastPasses(ledger: readonly Entry[]): Map<string, string> {
  const passes = ledger.filter(({ result, explored }) => result === "passed" && explored === undefined);
  return new Map(passes.map(({ name, at }) => [name, at.slice(0, "YYYY-MM-DD".length)]));
}

/** First what has gone longest without a pass, in whole days, and among those the shortest. */
export function overdueFirst(jobs: readonly Job[], ledger: readonly Entry[]): Job[] {
  const days = daysOfLastPasses(ledger);
  function dayOf(job: Job): string {
    const names = job.kind === "tests" ? job.files : [job.name];
    return names.map((name) => days.get(name) ?? never).sort()[0] ?? never;
  }
  return jobs.toSorted(
    (one, other) => dayOf(one).localeCompare(dayOf(other), "en") || one.expectedSeconds - other.expectedSeconds,
  );
}

/** @returns in their order, the jobs that are expected to end in that time. Only their programs need to be installed. */
export function jobsWithin(jobs: readonly Job[], seconds: number, cores: number): Job[] {
  const taken: Job[] = [];
  let coreSeconds = seconds * cores;
  for (const job of jobs) {
    if (job.expectedSeconds > seconds || coreSecondsOf(job) > coreSeconds) continue;
    taken.push(job);
    coreSeconds -= coreSecondsOf(job);
  }
  return taken;
}

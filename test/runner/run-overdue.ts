/** `test:all -- --minutes N`: runs the most overdue jobs in rounds, until no further one fits. */
import { availableParallelism } from "node:os";
import type { Job } from "./jobs.ts";
import { readLedger } from "./ledger.ts";
import { jobsWithin, overdueFirst } from "./overdue.ts";
import { sumOf } from "./results.ts";
import { runJobs, type Run } from "./run-jobs.ts";
import type { Summary } from "./summary.ts";

/** A round installs only what its own jobs need. A machine that is faster than the durations gets further rounds. */
export async function runOverdue(jobs: readonly Job[], run: Run): Promise<Summary> {
  let left = overdueFirst(jobs, readLedger());
  const fitting = (): Job[] => jobsWithin(left, run.secondsLeft(), availableParallelism());
  const shortest = jobs.toSorted((one, other) => one.expectedSeconds - other.expectedSeconds).slice(0, 1);
  const rounds: Summary[] = [];
  for (let taken = fitting().length > 0 ? fitting() : shortest; taken.length > 0; taken = fitting()) {
    const round = await runJobs(taken, run);
    rounds.push(round);
    const notRun = new Set(round.left.map(({ name }) => name));
    const done = new Set(taken.filter(({ name }) => !notRun.has(name)));
    left = left.filter((job) => !done.has(job));
  }
  return { ...sumOf(rounds), lacks: new Map(rounds.flatMap(({ lacks }) => [...lacks])), left };
}

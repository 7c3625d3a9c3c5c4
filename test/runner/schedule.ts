/** Takes jobs through the machine's queue, in their order. */
import type { Job } from "./jobs.ts";
import type { Queue } from "./queue.ts";

export interface Schedule {
  readonly queue: Pick<Queue, "enter">;
  /** A job does not start unless it is expected to end in time. If none is, the shortest starts all the same. */
  readonly secondsLeft: () => number;
  readonly run: (job: Job) => Promise<void>;
  readonly say: (line: string) => void;
}

/** @returns the jobs for which there was no time */
export async function runInTurn(jobs: readonly Job[], { queue, secondsLeft, run, say }: Schedule): Promise<Job[]> {
  const started: Promise<void>[] = [];
  const left: Job[] = [];
  const shortest = jobs.toSorted((one, other) => one.expectedSeconds - other.expectedSeconds)[0];
  const isInTime = (job: Job): boolean =>
    job.expectedSeconds <= secondsLeft() || (job === shortest && started.length === 0);
  for (const job of jobs) {
    if (!isInTime(job)) {
      left.push(job);
      continue;
    }
    const release = await queue.enter(job.name, job.weight, ([other]) => {
      say(`waiting for another run (process ${other?.pid}: ${other?.name})`);
    });
    if (isInTime(job)) started.push(run(job).finally(release));
    else {
      release();
      left.push(job);
    }
  }
  await Promise.all(started);
  return left;
}

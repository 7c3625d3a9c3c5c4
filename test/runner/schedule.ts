/** Takes jobs through the machine's queue, in their order. */
import type { Job } from "./jobs.ts";
import type { Queue, Release, Ticket } from "./queue.ts";

export interface Schedule {
  readonly queue: Pick<Queue, "enter">;
  /** Admits one control plane at a time. */
  readonly controlPlanes: Pick<Queue, "enter">;
  /** A job does not start unless it is expected to end in time. If none is, the shortest starts all the same. */
  readonly secondsLeft: () => number;
  readonly run: (job: Job) => Promise<void>;
  readonly say: (line: string) => void;
}

const laneOf = (job: Job): "alone" | "controlPlanes" | "others" => {
  if (job.weight === Infinity) return "alone";
  return job.kind === "tests" && job.hasControlPlane ? "controlPlanes" : "others";
};

/**
 * Runs first the jobs that need the whole machine. Then the control planes have a lane of their own, so that one which
 * waits for another holds up no other job.
 * @returns the jobs for which there was no time
 */
export async function runInTurn(jobs: readonly Job[], schedule: Schedule): Promise<Job[]> {
  const started: Promise<void>[] = [];
  const left: Job[] = [];
  const shortest = jobs.toSorted((one, other) => one.expectedSeconds - other.expectedSeconds)[0];
  const isInTime = (job: Job): boolean =>
    job.expectedSeconds <= schedule.secondsLeft() || (job === shortest && started.length === 0);
  const startAll = async (lane: readonly Job[]): Promise<void> => {
    for (const job of lane) {
      const release = isInTime(job) ? await turnOf(job, schedule) : undefined;
      if (release !== undefined && isInTime(job)) started.push(schedule.run(job).finally(release));
      else {
        release?.();
        left.push(job);
      }
    }
  };
  const { alone = [], controlPlanes = [], others = [] } = Object.groupBy(jobs, laneOf);
  await startAll(alone);
  await Promise.all([startAll(controlPlanes), startAll(others)]);
  await Promise.all(started);
  return left;
}

async function turnOf(job: Job, { queue, controlPlanes, say }: Schedule): Promise<Release> {
  const onWait = ([other]: readonly Ticket[]): void =>
    say(`waiting for another run (process ${other?.pid}: ${other?.name})`);
  const releasePlane = laneOf(job) === "controlPlanes" ? await controlPlanes.enter(job.name, 1, onWait) : undefined;
  const releaseCores = await queue.enter(job.name, job.weight, onWait);
  return () => {
    releaseCores();
    releasePlane?.();
  };
}

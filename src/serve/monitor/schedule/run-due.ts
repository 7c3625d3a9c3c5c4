import { QuorateError } from "../../../base/errors/errors.ts";
import { messageOf } from "../problems.ts";
import { runTask, type Ended } from "../runs/task.ts";
import { backupsTurn, dutyTurn } from "../turns.ts";
import type { Watched } from "../watched.ts";
import { schedulesOf } from "./due.ts";
import { jobs, type JobKind } from "./jobs.ts";

/** Runs the jobs that are due. Only the end of a job is stored, so one that is cut short by a crash is still due. */
export async function runDue(watched: Watched): Promise<void> {
  for (const kind of jobs) {
    if (!mayStart(watched, kind)) continue;
    await watched.shared.limits.jobs(async () => {
      // This process may have been suspended since it last renewed its lease.
      await dutyTurn(watched);
      if (mayStart(watched, kind)) await runJob(watched, kind);
    });
  }
}

function mayStart(watched: Watched, kind: JobKind): boolean {
  if (kind.isHeld?.(watched) === true) return false;
  const { duty, busy, fileProblems, signal, runs } = watched;
  if (duty?.role !== "active" || busy !== undefined || fileProblems.length > 0 || signal.aborted) return false;
  const isDue = schedulesOf(watched).some((one) => one.job === kind.job && (one.nextAt ?? Infinity) <= Date.now());
  return isDue && runs.rows.every(({ outcome }) => outcome !== "running");
}

async function runJob(watched: Watched, { job, task, command }: JobKind): Promise<void> {
  const at = Date.now();
  watched.job = job;
  watched.changed();
  const ended = await runTask(watched, task(watched), `${command} (serve: schedule)`, {}).catch(
    (error: unknown): Ended | undefined => {
      if (watched.signal.aborted) return undefined;
      watched.log("warn", `the scheduled ${job} did not start: ${messageOf(error)}`);
      // Another run came first, which is no failure: the job stays due.
      const isLater = error instanceof QuorateError && ["E_LOCKED", "E_CHANGED"].includes(error.code);
      return isLater ? undefined : { ok: false, message: messageOf(error) };
    },
  );
  watched.job = undefined;
  if (ended === undefined || (watched.signal.aborted && !ended.ok)) return;
  const { jobs: results } = watched.memory;
  results[job] = { at, endedAt: Date.now(), ...ended, failures: ended.ok ? 0 : (results[job]?.failures ?? 0) + 1 };
  await watched.save();
  // What is due next depends on it.
  await backupsTurn(watched).catch(() => undefined);
  watched.changed();
}

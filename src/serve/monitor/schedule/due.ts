/** When jobs are due. This follows from when they were last done, so a job that was missed is caught up, once. */
import { scheduleOf } from "../../../data/backup/schedule.ts";
import type { Memory } from "../memory.ts";
import type { ScheduleState } from "../state.ts";
import type { Watched } from "../watched.ts";
import { jobs } from "./jobs.ts";
import { nextOpen } from "./window.ts";

const firstRetryMs = 60_000;
const longestRetryMs = 3_600_000;

/**
 * A time in the future, from a clock that was wrong, does not count.
 * @param last this process's last attempt
 * @param nextAfter for a job with fixed times
 */
export function dueAt(
  everyMs: number,
  doneAt: number,
  last: Memory["jobs"][string] | undefined,
  now: number,
  nextAfter = (at: number): number => at + everyMs,
): number {
  const counts = (at: number): boolean => at !== 0 && at <= now + firstRetryMs;
  const { at = 0, failures = 0 } = last ?? {};
  const retryAt = failures === 0 ? Infinity : at + Math.min(firstRetryMs * 2 ** (failures - 1), longestRetryMs);
  return Math.max(counts(doneAt) ? nextAfter(doneAt) : 0, counts(at) ? Math.min(retryAt, nextAfter(at)) : 0) || now;
}

export function schedulesOf(watched: Watched, now = Date.now()): ScheduleState[] {
  const connection = watched.loaded?.connection;
  return jobs.flatMap(({ job, inWindow, ...kind }) => {
    const everyMs = connection && kind.everyMs(connection);
    if (everyMs === undefined) return [];
    const doneAt = kind.doneAt(watched);
    const last = watched.memory.jobs[job];
    const maintenance = inWindow && connection?.maintenance;
    const policy = connection && kind.follows?.(connection);
    const due = doneAt === undefined ? undefined : dueAt(everyMs, doneAt, last, now, scheduleOf(policy)?.nextAfter);
    const window = maintenance?.window && `${maintenance.window} ${maintenance.zone}`;
    const plannedAt = due && window ? nextOpen(maintenance, Math.max(due, now)) : due;
    const urgentAt = plannedAt === undefined ? undefined : kind.urgentAt?.(watched, plannedAt);
    const retryAt = dueAt(last?.ok === false ? everyMs : firstRetryMs, 0, last, now);
    const nextAt = urgentAt === undefined ? plannedAt : Math.max(urgentAt, retryAt);
    const isMended = last?.ok === false && ((doneAt ?? 0) > last.endedAt || kind.isNeedless?.(watched) === true);
    const times = policy?.at === undefined ? {} : { at: `${policy.at} ${policy.zone ?? "UTC"}` };
    return { job, everyMs, ...times, window, nextAt, last: isMended ? undefined : last, running: watched.job === job };
  });
}

/** When backups are due, by `every` or by `at`. All follows from the last backup, so a missed time is made up for once. */
import { QuorateError } from "../../base/errors/errors.ts";
import { byHand, joined } from "../../base/errors/advice.ts";
import type { BackupSpec } from "../../cluster-file/backup-spec.ts";
import { cronOf } from "../../cluster-file/backup-times.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import { howToWriteFile } from "../../cluster-file/file-advice.ts";
import { goDuration } from "../../cluster-file/quantities.ts";
import { timeInZone } from "../../cluster-file/time-zone.ts";

/** Times are milliseconds since the epoch. Each function takes the time of the last backup. */
export interface Schedule {
  /** With `at`, the shortest time between two backups. */
  readonly everyMs: number;
  readonly nextAfter: (last: number) => number;
  /** From when `--if-due` takes the next one. */
  readonly dueAfter: (last: number) => number;
  /** Late enough that a timer had the time to start the work and to finish it. */
  readonly overdueAfter: (last: number) => number;
  /** Completes "no backup …". */
  readonly missed: (last: number | undefined) => string;
  /** How often a timer asks, and whether it does so at the multiples of that time on the clock. */
  readonly tick: { readonly everyMs: number; readonly isOnTheClock?: true };
}

const minuteMs = 60_000;
const longestTickMs = 5 * minuteMs;

const graceOf = (periodMs: number): number => Math.min(periodMs / 2, 120 * minuteMs);

export const periodic = (everyMs: number): Schedule => ({
  everyMs,
  nextAfter: (last) => last + everyMs,
  // A little early, or an hourly cron job would find an hourly backup due only every second time.
  dueAfter: (last) => last + everyMs - Math.min(everyMs / 20, longestTickMs),
  overdueAfter: (last) => last + everyMs + graceOf(everyMs),
  missed: () => `of the last ${goDuration(everyMs)}`,
  tick: { everyMs: Math.min(everyMs / 10, longestTickMs) },
});

/** Enough to see every minute of an hour. */
const sampled = 61;
const mostRemembered = 16;

function atTimes(at: string, zone: string | undefined): Schedule {
  const cron = cronOf(at, zone);
  const sample = cronOf(at).nextRuns(sampled, new Date(0)).map(Number);
  // A search in a zone takes a millisecond, and `serve` asks the same for each of its clusters again and again.
  const known = new Map<number, number>();
  function nextAfter(last: number): number {
    const next = known.get(last) ?? cron.nextRun(new Date(last))?.getTime() ?? Infinity;
    if (known.size >= mostRemembered) known.clear();
    known.set(last, next);
    return next;
  }
  return {
    everyMs: Math.min(...sample.map((time, index) => (sample[index + 1] ?? Infinity) - time)),
    nextAfter,
    dueAfter: nextAfter,
    overdueAfter(last) {
      const next = nextAfter(last);
      return next + graceOf(nextAfter(next) - next);
    },
    missed: (last) => (last === undefined ? "yet" : `since ${timeInZone(nextAfter(last), zone)}`),
    tick: {
      everyMs: sample.every((time) => time % longestTickMs === 0) ? longestTickMs : minuteMs,
      isOnTheClock: true,
    },
  };
}

const schedules = new WeakMap<BackupSpec, Schedule>();

export function scheduleOf(settings: BackupSpec | undefined): Schedule | undefined {
  if (settings?.at === undefined) return settings?.everyMs === undefined ? undefined : periodic(settings.everyMs);
  const schedule = schedules.get(settings) ?? atTimes(settings.at, settings.zone);
  schedules.set(settings, schedule);
  return schedule;
}

/** @throws QuorateError E_USAGE when no file has a schedule */
export function demandSchedule(connection: Connection): Schedule {
  const { backup, file } = connection;
  const schedule = scheduleOf(backup);
  if (schedule !== undefined) return schedule;
  if (file === undefined)
    throw new QuorateError("E_USAGE", "without a file, nothing says how often a backup is due", {
      remedies: [
        byHand`to back up now, leave out --if-due. A schedule needs a file`,
        joined(": ", howToWriteFile(connection)),
        joined(
          ", ",
          byHand`add \`backup: { every: 1h, to: [LOCATION] }\` to it, and use that file in place of these flags`,
        ),
      ],
    });
  throw new QuorateError("E_USAGE", "the cluster file does not say how often a backup is due", {
    where: file,
    next: "add `backup: { every: 1h }` to it",
  });
}

/** Which backups of one vault are kept. It does not depend on the present time, so a wrong clock removes nothing. */
import { keepRules, type Keep } from "../../cluster-file/backup-spec.js";

export interface RestorePoint {
  readonly name: string;
  /** ISO 8601, in UTC. */
  readonly takenAt: string;
  readonly state: "proven" | "unproven" | "damaged";
  /** A copy of `--allow-stale`. */
  readonly isStale?: boolean;
}

const dayMs = 86_400_000;

const periodOf: Readonly<Record<keyof Keep, (point: RestorePoint) => string | number>> = {
  last: ({ name }) => name,
  hourly: ({ takenAt }) => takenAt.slice(0, 13),
  daily: ({ takenAt }) => takenAt.slice(0, 10),
  // Weeks begin on Monday, and the epoch was a Thursday.
  weekly: ({ takenAt }) => Math.floor((Date.parse(takenAt) + 3 * dayMs) / (7 * dayMs)),
  monthly: ({ takenAt }) => takenAt.slice(0, 7),
};

/**
 * @param points the newest first
 * @param keep undefined keeps all
 * @returns by name, why each backup is kept; one without a reason may be removed
 */
export function reasonsToKeep(points: readonly RestorePoint[], keep: Keep | undefined): Map<string, string[]> {
  const reasons = new Map(points.map(({ name }) => [name, keep === undefined ? ["no rules"] : []]));
  const add = (point: RestorePoint | undefined, reason: string): void =>
    void reasons.get(point?.name ?? "")?.push(reason);
  // A stale copy may have writes that a recovery has lost since.
  for (const point of points.filter(({ isStale }) => isStale).slice(0, 3)) add(point, "stale copy");
  // Neither such a copy nor a damaged backup must take the place of a good one.
  const backups = points.filter(({ isStale }) => isStale !== true);
  const good = backups.filter(({ state }) => state !== "damaged");
  for (const rule of keepRules) {
    const periods = new Set<string | number>();
    for (const point of good) {
      const period = periodOf[rule](point);
      if (periods.size >= (keep?.[rule] ?? 0) || periods.has(period)) continue;
      periods.add(period);
      add(point, rule);
    }
  }
  add(
    good.find(({ state }) => state === "proven"),
    "last proven",
  );
  // These may have the only copy of recent writes. There is a limit, since a timer repeats a failed backup often.
  for (const point of backups.slice(0, 3)) {
    if (point.state !== "damaged") break;
    add(point, "no later good one");
  }
  return reasons;
}

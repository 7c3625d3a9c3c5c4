/** Which backups of one vault are kept. It does not depend on the present time, so a wrong clock removes nothing. */
import { keepRules, type Keep } from "../../cluster-file/backup-spec.ts";
import { offsetAt } from "../../cluster-file/time-zone.ts";

export interface RestorePoint {
  readonly name: string;
  /** ISO 8601, in UTC. */
  readonly takenAt: string;
  /** The time zone in which its hour, day, week, month and year are counted. Default: UTC. */
  readonly zone?: string | undefined;
  readonly isPinned?: boolean;
  /** It was taken beside the regular backups, and takes the place of none of them. */
  readonly isExtra?: boolean;
  readonly state: "proven" | "unproven" | "damaged";
  /** A copy of `--allow-stale`. */
  readonly isStale?: boolean;
  /** It does not continue the last backup, and nobody has accepted that. */
  readonly isAfterBreak?: boolean;
  /** The same for all backups between two breaks. */
  readonly history?: string | undefined;
  /** Its history may be the right one, although it is not the newest. */
  readonly isRival?: boolean;
  /** Without it, the remaining manifests might no longer show a break, or that the break was accepted. */
  readonly showsBreak?: boolean;
}

const dayMs = 86_400_000;
const hourMs = 3_600_000;
const recentExtras = 3;

/** @returns a date whose UTC fields are those of the zone's clocks */
function onClock({ takenAt, zone = "UTC" }: RestorePoint): Date {
  const at = Date.parse(takenAt);
  return new Date(at + offsetAt(at, zone));
}

const periodOf: Readonly<Record<keyof Keep, (point: RestorePoint) => string | number>> = {
  last: ({ name }) => name,
  // By the instant at which it begins, since clocks show one hour twice when daylight saving time ends.
  hourly: (point) => Date.parse(point.takenAt) - (onClock(point).getTime() % hourMs),
  daily: (point) => onClock(point).toISOString().slice(0, 10),
  // Weeks begin on Monday, and the epoch was a Thursday.
  weekly: (point) => Math.floor((onClock(point).getTime() + 3 * dayMs) / (7 * dayMs)),
  monthly: (point) => onClock(point).toISOString().slice(0, 7),
  yearly: (point) => onClock(point).getUTCFullYear(),
};

/**
 * @param points the newest first
 * @param keep undefined keeps all
 * @param releaseOldHistory the operator gives up the last backups from before each break
 * @returns by name, why each backup is kept; one without a reason may be removed
 */
export function reasonsToKeep(
  points: readonly RestorePoint[],
  keep: Keep | undefined,
  releaseOldHistory = false,
): Map<string, string[]> {
  const reasons = new Map(points.map(({ name }) => [name, keep === undefined ? ["no rules"] : []]));
  const add = (point: RestorePoint, reason: string): void => void reasons.get(point.name)?.push(reason);
  for (const point of points.filter(({ isPinned }) => isPinned)) add(point, "pinned");
  // A stale copy may have writes that a recovery has lost since.
  const stale = points.filter(({ isStale, isAfterBreak }) => isStale === true && isAfterBreak !== true);
  for (const point of stale.slice(0, 3)) add(point, "stale copy");
  // Neither such a copy nor a damaged backup must take the place of a good one.
  const backups = points.filter(({ isStale }) => isStale !== true);
  const good = backups.filter(({ state }) => state !== "damaged");
  for (const side of sidesOf(good)) for (const [point, rule] of keptByKind(side, keep)) add(point, rule);
  const isDecided = releaseOldHistory && !good.some(({ isRival }) => isRival);
  if (!isDecided) for (const point of points.filter(({ showsBreak }) => showsBreak)) add(point, "first after a break");
  // The rules apply to those after a break among themselves, since nobody knows yet which history is the right one.
  const undecided = releaseOldHistory ? points.slice(0, good[0] && points.indexOf(good[0])) : points;
  const afterBreak = undecided.filter(({ isAfterBreak }) => isAfterBreak);
  for (const point of new Set(keptByKind(afterBreak, keep).map(([kept]) => kept))) add(point, "after a break");
  for (const point of lastOfOldHistories(good))
    if (!releaseOldHistory || point.isRival === true) add(point, "last before a break");
  for (const point of newestOf(good.filter(isProven))) add(point, "last proven");
  // These may have the only copy of recent writes. There is a limit, since a timer repeats a failed backup often.
  for (const point of backups.slice(0, 3)) {
    if (point.state !== "damaged") break;
    add(point, "no later good one");
  }
  return reasons;
}

/** Until the operator has chosen among rival histories, none takes the places of another. */
function sidesOf(good: readonly RestorePoint[]): RestorePoint[][] {
  const sideOf = ({ isRival, history }: RestorePoint): string | undefined => (isRival === true ? history : undefined);
  return [...new Set(good.map(sideOf))].map((side) => good.filter((point) => sideOf(point) === side));
}

const isRegular = ({ isExtra }: RestorePoint): boolean => isExtra !== true;
const isProven = ({ state }: RestorePoint): boolean => state === "proven";

/** An extra backup often follows a mistake, so the rules count the regular ones and the extra ones separately. */
function keptByKind(points: readonly RestorePoint[], keep: Keep | undefined): [RestorePoint, string][] {
  const kept: [RestorePoint, string][] = keptByRules(points.filter(isRegular), keep);
  const extras = points.filter(({ isExtra, isPinned }) => isExtra === true && isPinned !== true);
  for (const point of extras.slice(0, recentExtras)) kept.push([point, "recent extra"]);
  for (const [point, rule] of keptByRules(extras, keep)) kept.push([point, `${rule} extra`]);
  return kept;
}

/** @returns the newest backup and, if that is an extra one, the newest regular one too */
function newestOf(points: readonly RestorePoint[]): RestorePoint[] {
  const regular = points.find(isRegular);
  return points.filter((point, index) => index === 0 || point === regular);
}

function keptByRules(points: readonly RestorePoint[], keep: Keep | undefined): [RestorePoint, keyof Keep][] {
  const kept: [RestorePoint, keyof Keep][] = [];
  for (const rule of keepRules) {
    const periods = new Set<string | number>();
    for (const point of points) {
      if (periods.size >= (keep?.[rule] ?? 0)) break;
      const period = periodOf[rule](point);
      if (periods.has(period)) continue;
      periods.add(period);
      kept.push([point, rule]);
    }
  }
  return kept;
}

/** Of each history but the present one: its newest backup, and its newest proven one. */
function lastOfOldHistories(good: readonly RestorePoint[]): Set<RestorePoint> {
  const histories = [...new Set(good.map(({ history }) => history))].slice(1);
  return new Set(
    histories.flatMap((old) => {
      const own = good.filter(({ history }) => history === old);
      return [...newestOf(own), ...newestOf(own.filter(isProven))];
    }),
  );
}

/** What retention does with one backup in one location. */
export interface Decision {
  readonly vault: string;
  readonly name: string;
  /** backup: together with the archive that starts at it. unfinished: objects that never got their manifest. */
  readonly kind: "backup" | "unfinished";
  readonly bytes: number;
  /** Empty: it is removed. */
  readonly keptFor: readonly string[];
}

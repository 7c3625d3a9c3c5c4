/** The bounded history for charts: the newest observations one by one, and a day of older ones merged. */
import type { History, Measure, MemberHistory, MemberState, MoreMeasure, Speed } from "./state.ts";

/** Each point: the time, the leader changes, and for each group its measures of each of `names`. */
export interface Points {
  names: string[];
  older: number[][];
  recent: number[][];
}

/** Stored points may end after the first group, so further measures are a further group. */
const groups: readonly (readonly (Measure | MoreMeasure)[])[] = [
  ["latencyMs", "dbBytes", "lag"],
  ["fsyncMs", "commitMs", "peerMs", "requestRate", "quotaBytes"],
];

/** The columns of a point after its first two. */
function layoutOf<T>(members: readonly T[]): [T, Measure | MoreMeasure][] {
  const layout: [T, Measure | MoreMeasure][] = [];
  for (const group of groups) for (const member of members) for (const measure of group) layout.push([member, measure]);
  return layout;
}

/** Not null, so that a point stays a compact array of numbers. */
const unknown = -1;
const mostRecent = 120;
const mostOlder = 288;
const mergedMs = 300_000;

const timeOf = (point: readonly number[] | undefined): number => point?.[0] ?? Number.NaN;

/** @param gapMs a longer time since the last point is shown as unknown */
export function addPoint(
  points: Points,
  { at, leaderChanges, members }: { at: number; leaderChanges: number; members: readonly (MemberState & Speed)[] },
  gapMs: number,
): void {
  const names = members.map(({ name }) => name);
  // The members have changed, or the clock was set back.
  if (names.join() !== points.names.join() || at <= timeOf(points.recent.at(-1))) {
    const columns = [0, 1, ...layoutOf(names).map(([name, measure]) => columnOf(points, name, measure))];
    const kept = (list: number[][]): number[][] =>
      list.filter((point) => timeOf(point) < at).map((point) => columns.map((column) => point[column] ?? unknown));
    Object.assign(points, { names, older: kept(points.older), recent: kept(points.recent) });
  }
  const { older, recent } = points;
  const point = [at, leaderChanges].concat(layoutOf(members).map(([member, measure]) => member[measure] ?? unknown));
  if (at - timeOf(recent.at(-1)) > gapMs)
    recent.push(point.map((_, column) => (column === 0 ? Math.floor((at + timeOf(recent.at(-1))) / 2) : unknown)));
  recent.push(point);
  for (const old of recent.splice(0, recent.length - mostRecent)) {
    const isSame = Math.floor(timeOf(older.at(-1)) / mergedMs) === Math.floor(timeOf(old) / mergedMs);
    const before = isSame ? older.pop() : undefined;
    older.push(old.map((value, column) => Math.max(value, before?.[column] ?? unknown)));
  }
  older.splice(0, older.length - mostOlder);
}

const columnOf = ({ names }: Points, name: string, measure: Measure | MoreMeasure): number =>
  names.includes(name) ? 2 + layoutOf(names).findIndex(([one, its]) => one === name && its === measure) : -1;

export function historyOf(points: Points): History {
  const all = [...points.older, ...points.recent];
  const column = (index: number) => all.map((point) => (point[index] === unknown ? null : (point[index] ?? null)));
  const members = points.names.map((name) => {
    const columns = groups.flat().map((measure) => [measure, column(columnOf(points, name, measure))]);
    return [name, Object.fromEntries(columns) as MemberHistory] as const;
  });
  return { at: all.map(timeOf), leaderChanges: column(1), members: Object.fromEntries(members) };
}

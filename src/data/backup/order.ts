/**
 * The order in which backups were taken. Within a series the number decides, since clocks can jump. The series are
 * merged by what their writers had seen, and otherwise by their clocks. Pure.
 */
import { numberOf } from "./names.ts";
import { hasSeen, isAheadOf, seriesOf, type Described } from "./succession.ts";

/**
 * Milliseconds. Backups that begin this close together may get their snapshots in either order, and no cluster is
 * emptied and written to between them.
 */
const atOnceMs = 500;

const timeOf = ({ manifest }: Described): number => Date.parse(manifest.takenAt);

/** @returns the newest first */
export function inOrder<Some extends Described>(backups: readonly Some[]): Some[] {
  const bySeries = new Map<string, Some[]>();
  for (const backup of backups.toSorted(byNumber)) {
    const series = bySeries.get(seriesOf(backup)) ?? [];
    bySeries.set(seriesOf(backup), series);
    const place = series.findLastIndex((before) => !hasOvertaken(before, backup));
    series.splice(place + 1, 0, backup);
  }
  return merged([...bySeries.values()]);
}

/** A pod that loses its key has begun a series with each backup. Only so many, the newest by their clocks, compete. */
const mostCompeting = 32;

/** @param everySeries each with its oldest backup first; they are emptied */
function merged<Some extends Described>(everySeries: readonly Some[][]): Some[] {
  const endOf = (series: readonly Some[]): number => Date.parse(series.at(-1)?.manifest.takenAt ?? "");
  const waiting = everySeries.toSorted((a, b) => endOf(a) - endOf(b));
  const backups: Some[] = [];
  while (waiting.length > 0) {
    const newest = newestOf(waiting.slice(-mostCompeting).flatMap((series) => series.at(-1) ?? []));
    backups.push(newest);
    const place = waiting.findLastIndex((series) => series.at(-1) === newest);
    const [rest = []] = waiting.splice(place, 1);
    rest.pop();
    if (rest.length > 0) waiting.splice(waiting.findLastIndex((series) => endOf(series) <= endOf(rest)) + 1, 0, rest);
  }
  return backups;
}

/** The oldest first. Writers that start together take the same number. */
function byNumber(a: Described, b: Described): number {
  const lastBreak = ({ manifest }: Described): number => numberOf(manifest.lineage?.after ?? "0");
  return (
    numberOf(a.name) - numberOf(b.name) ||
    Number(isAheadOf(a, b)) - Number(isAheadOf(b, a)) ||
    lastBreak(a) - lastBreak(b) ||
    Number(BigInt(a.manifest.revision) - BigInt(b.manifest.revision)) ||
    timeOf(a) - timeOf(b) ||
    a.name.localeCompare(b.name, "en")
  );
}

/** A backup gets its number before its snapshot, so a slow writer stores later data under a lower number. */
function hasOvertaken(lower: Described, higher: Described): boolean {
  const { stale, lineage } = higher.manifest;
  const isOneHistory = stale === undefined && lineage?.after === lower.manifest.lineage?.after;
  return isOneHistory && timeOf(lower) > timeOf(higher) && isAheadOf(lower, higher);
}

/** @param heads the newest remaining backup of each series; at least one */
function newestOf<Some extends Described>(heads: readonly Some[]): Some {
  const witnesses = heads.filter(
    ({ manifest: { follows, lineage } }) => follows ?? lineage?.after ?? lineage?.breaksFrom,
  );
  const unseen = heads.filter((head) => !witnesses.some((other) => hasSeen(other, head)));
  return (unseen.length > 0 ? unseen : heads).reduce((newest, head) => (isLater(head, newest) ? head : newest));
}

/**
 * The data does not outweigh the clocks, since a cluster that was emptied looks like its own beginning. An order that
 * a wrong clock has made shows as a break, which keeps both backups.
 */
function isLater(one: Described, other: Described): boolean {
  const leadMs = timeOf(one) - timeOf(other);
  const isAtOnce = Math.abs(leadMs) <= atOnceMs && one.manifest.raftTerm === other.manifest.raftTerm;
  if (isAtOnce && isAheadOf(one, other)) return true;
  if (isAtOnce && isAheadOf(other, one)) return false;
  return (leadMs || byNumber(one, other)) > 0;
}

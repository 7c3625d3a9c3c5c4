/** The merged timeline of the members' logs, with a heading for each day. */
import { count } from "../base/errors/count.ts";
import type { Timeline, TimelineEntry } from "../engine/diagnosis/evidence/timeline.ts";
import { elapsed } from "./duration.ts";
import type { TextLayout } from "./error-text.ts";
import { padded, widthOf } from "./width.ts";
import { hanging, wrap } from "./wrap.ts";

const widestMembers = 24;

const dayOf = (at: number): string => new Date(at).toISOString().slice(0, 10);
const timeOf = (at: number): string => new Date(at).toISOString().slice(11, 19);

export function timelineLines(timeline: Timeline, { style, width }: TextLayout): string[] {
  const { entries } = timeline;
  const widths = entries.map(({ members }) => widthOf(members.join(", ")));
  const column = Math.max(0, ...widths.filter((one) => one <= widestMembers));
  const rows = entries.flatMap((entry, index) => {
    const before = entries[index - 1];
    const isSameDay = before !== undefined && dayOf(before.first) === dayOf(entry.first);
    const time = `  ${style.dim(timeOf(entry.first))}  `;
    const names = entry.members.join(", ");
    const lines =
      widthOf(names) <= widestMembers
        ? hanging(`${time}${padded(names, column)}  `, entryText(entry), width)
        : hanging(time, `${names}: ${entryText(entry)}`, width);
    return isSameDay ? lines : [`${dayOf(entry.first)} (UTC)`, ...lines];
  });
  return [...rows, ...remarks(timeline).flatMap((remark) => wrap(remark, width))];
}

/** Such as "slow write to the log (12 times until 05:54:10, up to 1.2 s)". */
export function entryText(entry: TimelineEntry): string {
  const { label, detail, count: times, members, first, last, longestMs } = entry;
  const end = dayOf(last) === dayOf(first) ? timeOf(last) : `${dayOf(last)} ${timeOf(last)}`;
  const repeats = times === 1 ? [] : [end === timeOf(first) ? `${times} times` : `${times} times until ${end}`];
  const took = longestMs === undefined ? [] : [`${times * members.length === 1 ? "" : "up to "}${elapsed(longestMs)}`];
  const facts = [...repeats, ...took].join(", ");
  return `${label}${detail === undefined ? "" : `: ${detail}`}${facts === "" ? "" : ` (${facts})`}`;
}

function remarks({ entries, omitted, withoutZone, withoutTimes }: Timeline): string[] {
  return [
    entries.length === 0 && "The timeline is empty: no log that was read has an event in that time.",
    omitted > 0 && `The timeline leaves out ${count(omitted, "older row")}.`,
    withoutZone.length > 0 && `The times of ${withoutZone.join(", ")} have no zone, and are shown as they were logged.`,
    withoutTimes.length > 0 && `The lines of ${withoutTimes.join(", ")} have no times, and are left out.`,
  ].filter((remark) => remark !== false);
}

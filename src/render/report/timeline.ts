/** What the members' logs show over time. */
import { html } from "hono/html";
import type { ClusterEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import { timelineOf } from "../../engine/diagnosis/evidence/timeline.ts";
import { entryText } from "../timeline-text.ts";
import { eventCharts } from "./events.ts";
import { card, charts, remark, table, timeText, type Content } from "./markup.ts";

export function timelineCard(evidence: ClusterEvidence): Content {
  const { entries, omitted, withoutZone } = timelineOf(evidence);
  if (entries.length === 0) return undefined;
  const remarks = [
    "In the charts, the lines of an event are spread evenly between its first and its last.",
    ...(omitted > 0 ? [`Older rows that the table leaves out: ${omitted}.`] : []),
    ...(withoutZone.length > 0 ? [`The times of ${withoutZone.join(", ")} have no zone, and may be hours off.`] : []),
  ];
  return card(
    "Timeline",
    remark(remarks.join(" ")),
    charts(eventCharts(evidence)),
    table(entries, {
      Time: ({ first }) => html`<time>${timeText(first)}</time>`,
      Members: ({ members }) => members.join(", "),
      Event: entryText,
    }),
  );
}

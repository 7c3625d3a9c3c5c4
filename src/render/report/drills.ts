/** The report of `drill --html`: one file that needs nothing else. Pure. */
import { html } from "hono/html";
import type { DrillReport, DrillTimeline, LeftOutDrill } from "../../adapters/records/drill-report.ts";
import { drillName } from "../../cluster-file/drill.ts";
import { drillCharts, markLooks } from "../drill-charts.ts";
import { drillFigures, drillsSummary, drillTitle, resultText, verdictText } from "../drill-text.ts";
import { elapsed } from "../duration.ts";
import { documentOf, type ReportAssets } from "./document.ts";
import { card, chart, facts, message, remark, table, timeText, type Content, type Markup } from "./markup.ts";

export interface DrillSeries {
  readonly cluster: string;
  /** Oldest first. */
  readonly drills: readonly DrillReport[];
  readonly leftOut: readonly LeftOutDrill[];
  /** No drill was left undone for another reason than its place. */
  readonly isWhole: boolean;
}

const tones = { passed: "good", violated: "bad", inconclusive: "warn", skipped: "warn" } as const;

const status = (word: keyof typeof tones): Markup => html`<b class="${tones[word]}">${word}</b>`;

const timeOr = (milliseconds: number | undefined, otherwise?: string): string | undefined =>
  milliseconds === undefined ? otherwise : elapsed(milliseconds);

export function drillsHtml(series: DrillSeries, assets: ReportAssets): string {
  const { cluster, drills } = series;
  const begun = timeText(Date.parse(drills[0]?.at ?? ""));
  const parts = [
    remark(begun === undefined ? "No drill has run." : `Begun at ${begun}. Times are in UTC.`),
    overview(series),
    leftOutCard(series.leftOut),
    adviceCard(drills),
    ...drills.map(drillCard),
    membersCard(drills.at(-1)),
  ];
  return documentOf(`quorate drill: ${cluster}`, parts, assets);
}

function overview({ drills, leftOut, isWhole }: DrillSeries): Markup {
  const rows = table(drills, {
    Drill: (drill) => html`<a href="#${drill.run}">${drillTitle(drill)}</a>`,
    Verdict: (drill) => status(verdictText(drill)),
    "Longest stall": ({ longestStallMs }) => timeOr(longestStallMs, "–"),
    "Full strength after": ({ fullStrengthMs }) => timeOr(fullStrengthMs, "–"),
    "Writes lost": ({ writes, lost }) => (writes === 0 ? "–" : `${lost} of ${writes}`),
  });
  return card(drillsSummary(drills, leftOut, isWhole), rows);
}

function leftOutCard(leftOut: readonly LeftOutDrill[]): Content {
  if (leftOut.length === 0) return undefined;
  return card(
    "Skipped",
    table(leftOut, { Drill: drillName, Reason: ({ why }) => why, Next: ({ next }) => message(next) }),
  );
}

const list = (texts: readonly string[]): Content =>
  texts.length === 0
    ? undefined
    : html`<ul>
        ${texts.map((text) => html`<li>${message(text)}</li>`)}
      </ul>`;

function adviceCard(drills: readonly DrillReport[]): Content {
  const advice = list([...new Set(drills.flatMap((drill) => drill.advice ?? []))]);
  return advice && card("Advice", advice);
}

function drillCard(drill: DrillReport): Markup {
  const { run, promises = [], notes = [], findings, timeline } = drill;
  const faults = findings.flatMap(({ kind, count, examples }) => examples.map((text) => `${kind} (${count}): ${text}`));
  const promised = table(promises, {
    Promised: (promise) => promise.promised,
    Seen: ({ seen }) => seen,
    Result: (promise) => status(resultText(promise)),
  });
  return html`<section class="card" id="${run}">
    <h2>${drillTitle(drill)}: ${status(verdictText(drill))}</h2>
    ${list([...faults, ...notes])} ${timeline && figures(timeline)} ${promises.length > 0 ? promised : undefined}
    ${facts(Object.fromEntries(drillFigures(drill)))}
  </section>`;
}

function figures(timeline: DrillTimeline): Markup {
  const { latency, writes } = drillCharts(timeline, true);
  const legend = timeline.marks.map(({ kind, name, from, to }) => {
    const lasting = to === undefined ? "" : `, for ${elapsed(to - from)}`;
    return html`<span class="mark ${markLooks[kind]}"
      >${name} (${timeText(timeline.startedAt + from)?.slice(11)}${lasting})</span
    >`;
  });
  return html`<p class="marks">${legend}</p>
    ${chart("Latency", `slowest request of each ${elapsed(timeline.stepMs)}, with its retries`, latency)}
    ${chart("Acknowledged writes", "per second", writes)}`;
}

function membersCard(drill: DrillReport | undefined): Content {
  if (drill?.members === undefined) return undefined;
  const rows = table(drill.members, {
    Member: ({ name }) => name,
    etcd: ({ version }) => version || undefined,
    "Election timeout": ({ electionMs }) => timeOr(electionMs),
    Heartbeat: ({ heartbeatMs }) => timeOr(heartbeatMs),
    "Pre-vote": ({ preVote }) => (preVote === undefined ? undefined : preVote ? "on" : "off"),
  });
  return card("Versions and settings", rows);
}

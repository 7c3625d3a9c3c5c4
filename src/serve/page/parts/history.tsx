import { useState } from "preact/hooks";
import type {
  ChartData,
  ChartSeries,
  ChartUnit,
  ClusterState,
  History,
  Measure,
  MoreMeasure,
} from "../../web/protocol.ts";
import { eventsOf, type ClusterEvent } from "../events.ts";
import { clock, date, duration, zone } from "../format.ts";
import { linkTo } from "../route.ts";
import { t, type Word } from "../words.ts";
import { Chart } from "./chart.tsx";
import { Card, Message, Table } from "./layout.tsx";

type Column = ChartSeries["values"];

const ranges = [10, 60, 360, 1_440].map((minutes) => minutes * 60_000);
/** The axis of a young history is this long at least. */
const shortestMs = 60_000;

/** It is kept while the user moves between views. */
let chosenMs = ranges[0]!;

interface ChartsProps {
  readonly cluster: ClusterState;
  readonly history: History | null | undefined;
  /** A member; all by default. */
  readonly only?: string;
}

export function Charts({ cluster, history, only }: ChartsProps) {
  const [rangeMs, setRangeMs] = useState(chosenMs);
  const [showsMore, setShowsMore] = useState(false);
  if (!history?.at.length) return null;
  const to = history.at.at(-1)!;
  const first = history.at.findIndex((at) => at >= to - rangeMs);
  const at = history.at.slice(first);
  const from = rangeMs === ranges[0] ? Math.min(at[0]!, to - shortestMs) : to - rangeMs;
  const events = eventsOf(cluster, history, from, to);
  const marks = events.map((event) => (event.kind === "run" ? event : { ...event, name: t(event.name as Word) }));
  const x = { at, from, to, marks };
  const chart = (unit: ChartUnit, series: readonly ChartSeries[]): ChartData => ({ unit, x, series });
  const linesOf = (measure: Measure | MoreMeasure): ChartSeries[] =>
    Object.entries(history.members).flatMap(([name, columns], colour) =>
      (only ?? name) === name ? { name, values: columns[measure]?.slice(first) ?? [], look: "line", colour } : [],
    );
  const quota: ChartSeries = { name: t("Quota"), values: lowestOf(linesOf("quotaBytes")), look: "limit", colour: 0 };
  const changes = sinceFirst(history.leaderChanges.slice(first));
  return (
    <Card title="History" look="history">
      <label class="row dim">
        {t("Time range")}
        <select value={rangeMs} onChange={(event) => setRangeMs((chosenMs = Number(event.currentTarget.value)))}>
          {ranges.map((ms) => (
            <option value={ms}>{duration(ms)}</option>
          ))}
        </select>
        {rangeMs !== ranges[0] && t("Older points are the peaks of five minutes.")}
        <span>{t("Time zone: {0}", zone())}</span>
      </label>
      <div class="grid charts">
        <Chart title="Latency" note="of one linearizable read" data={chart("ms", linesOf("latencyMs"))} />
        <Chart title="Log sync (fsync)" note="99th percentile, at most" data={chart("ms", linesOf("fsyncMs"))} />
        <Chart title="DB size" note="against the quota" data={chart("bytes", [...linesOf("dbBytes"), quota])} />
      </div>
      <Events id={cluster.id} events={events} />
      <details onToggle={(event) => setShowsMore(event.currentTarget.open)}>
        <summary>{t("More charts")}</summary>
        {showsMore && (
          <div class="grid charts">
            <Chart title="Requests" note="per second" data={chart("perSecond", linesOf("requestRate"))} />
            <Chart title="Database commit" note="99th percentile, at most" data={chart("ms", linesOf("commitMs"))} />
            <Chart title="Round trip to peers" note="99th percentile, at most" data={chart("ms", linesOf("peerMs"))} />
            <Chart title="Lag" note="entries to apply" data={chart("count", linesOf("lag"))} />
            <Chart
              title="Leader changes"
              note="in this period"
              data={chart("count", [{ name: t("Leader changes"), values: changes, look: "line", colour: 0 }])}
            />
          </div>
        )}
      </details>
    </Card>
  );
}

const eventWords = { alert: "Alert", run: "Run", election: "Election" } as const;

const Mark = ({ kind }: { kind: ClusterEvent["kind"] }) => <span class={`mark ${kind}`}>{t(eventWords[kind])}</span>;

/** The legend of the marks, and what they stand for as text. */
function Events({ id, events }: { id: string; events: readonly ClusterEvent[] }) {
  if (events.length === 0) return null;
  const details = ({ text, run }: ClusterEvent) => {
    if (text === undefined) return t("the leader has changed");
    return run === undefined ? <Message text={text} /> : <a href={linkTo(id, "runs", run)}>{text}</a>;
  };
  return (
    <details class="events">
      <summary>
        {t("Events in this period: {0}", events.length)}
        {[...new Set(events.map(({ kind }) => kind))].sort().map((kind) => (
          <Mark kind={kind} />
        ))}
      </summary>
      <Table
        rows={events}
        columns={{
          Time: ({ from }) => <time title={date(from)}>{clock(from)}</time>,
          Event: ({ kind }) => <Mark kind={kind} />,
          Duration: ({ from, to }) => (to === undefined ? "–" : duration(to - from)),
          Details: details,
        }}
      />
    </details>
  );
}

/** The first member to reach its quota stops the writes of all. */
const lowestOf = (lines: readonly ChartSeries[]): Column =>
  (lines[0]?.values ?? []).map((_, index) => {
    const known = lines.flatMap(({ values }) => values[index] ?? []);
    return known.length === 0 ? null : Math.min(...known);
  });

function sinceFirst(counter: Column): Column {
  const before = counter.find((count) => count !== null) ?? 0;
  return counter.map((count) => (count === null ? null : count - before));
}

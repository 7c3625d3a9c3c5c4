import type { ChartData, DrillCharts, DrillMeasures, DrillState } from "../../web/protocol.ts";
import { clock, date, duration, ifKnown } from "../format.ts";
import { Chart } from "../parts/chart.tsx";
import { Card, Facts, Message, paragraph, Table } from "../parts/layout.tsx";
import { Status } from "../parts/status.tsx";
import { linkTo } from "../route.ts";
import { isWord, t } from "../words.ts";
import type { ViewProps } from "./view.ts";

export const Drills = ({ cluster: { id, drills } }: ViewProps) => (
  <Card title="Drills">
    {drills.length === 0 && <p class="dim">{t("none")}</p>}
    {drills.map((drill, index) => (
      <details key={drill.at} open={index === 0}>
        <summary>
          <Status is={drill.verdict} /> {drill.name} <span class="dim">{date(drill.at)}</span>
        </summary>
        {drill.measured && <Report {...drill.measured} />}
        {drill.charts && <Charts {...drill.charts} />}
        <Promises {...drill} />
        <Members {...drill} />
        {drill.run && <a href={linkTo(id, "runs", drill.run)}>{t("Journal")}</a>}
      </details>
    ))}
  </Card>
);

function Report(drill: DrillMeasures) {
  const { longestStallMs, controlStallMs, fullStrengthMs, spare, findings, notes = [], advice = [] } = drill;
  const ofClients = {
    "Longest stall": ifKnown(longestStallMs, duration),
    "Before the fault": ifKnown(controlStallMs, duration),
    "Back at full strength": ifKnown(fullStrengthMs, duration),
    "Acknowledged writes": t("{0}, of which {1} are lost", drill.writes, drill.lost),
    Reads: t("{0}, and {1} watch events", drill.reads, drill.watchEvents),
    Requests: t("{0} retried, {1} failed", drill.retried, drill.failed),
  };
  const found = findings.flatMap(({ kind, count, examples }) => [`${kind} (${count})`, ...examples]);
  const facts = {
    Version: drill.version,
    ...((controlStallMs !== undefined || drill.writes > 0) && ofClients),
    ...(spare && { "New member": `${spare.name} (${spare.endpoint})` }),
    ...(found.length > 0 && { Findings: found.map(paragraph) }),
    ...(notes.length > 0 && { Notes: notes.map(paragraph) }),
    ...(advice.length > 0 && { Advice: advice.map(paragraph) }),
  };
  return <Facts of={facts} />;
}

const inWords = (data: ChartData): ChartData => ({
  ...data,
  series: data.series.map((series) => ({ ...series, name: isWord(series.name) ? t(series.name) : series.name })),
});

function Charts({ latency, writes }: DrillCharts) {
  const marks = "at" in latency.x ? (latency.x.marks ?? []) : [];
  return (
    <>
      <p class="marks" lang="en">
        {marks.map(({ kind, name, from }) => (
          <span class={`mark ${kind}`}>{`${name} (${clock(from)})`}</span>
        ))}
      </p>
      <Chart title="Latency" note="slowest request, with its retries" data={inWords(latency)} />
      <Chart title="Acknowledged writes" note="per second" data={inWords(writes)} />
    </>
  );
}

function Promises({ promises }: DrillState) {
  if (promises === undefined) return null;
  return (
    <Table
      rows={promises}
      columns={{
        Promised: ({ promised }) => (isWord(promised) ? t(promised) : <Message text={promised} />),
        Seen: ({ seen }) => <Message text={seen} />,
        Result: ({ isKept }) => <Status is={ifKnown(isKept, (is) => (is ? "kept" : "broken")) ?? "not shown"} />,
      }}
    />
  );
}

function Members({ members }: DrillState) {
  if (members === undefined) return null;
  return (
    <Table
      rows={members}
      columns={{
        Member: ({ name }) => name,
        Version: ({ version }) => version || undefined,
        "Election timeout": ({ electionMs }) => ifKnown(electionMs, (ms) => `${ms} ms`),
        Heartbeat: ({ heartbeatMs }) => ifKnown(heartbeatMs, (ms) => `${ms} ms`),
        "Pre-vote": ({ preVote }) => ifKnown(preVote, (isOn) => t(isOn ? "on" : "off")),
      }}
    />
  );
}

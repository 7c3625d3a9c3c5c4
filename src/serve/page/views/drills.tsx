import type { DrillCharts, DrillState } from "../../web/protocol.js";
import { clock, date, ifKnown } from "../format.js";
import { Chart } from "../parts/chart.js";
import { Card, Message, Table } from "../parts/layout.js";
import { Status } from "../parts/status.js";
import { linkTo } from "../route.js";
import { t } from "../words.js";
import type { ViewProps } from "./view.js";

export const Drills = ({ cluster: { id, drills } }: ViewProps) => (
  <Card title="Drills">
    {drills.length === 0 && <p class="dim">{t("none")}</p>}
    {drills.map((drill, index) => (
      <details key={drill.at} open={index === 0}>
        <summary>
          <Status is={drill.verdict} /> {drill.name} <span class="dim">{date(drill.at)}</span>
        </summary>
        <pre>
          <Message text={drill.report.join("\n")} />
        </pre>
        {drill.charts && <Charts {...drill.charts} />}
        <Promises {...drill} />
        <Members {...drill} />
        {drill.run && <a href={linkTo(id, "runs", drill.run)}>{t("Journal")}</a>}
      </details>
    ))}
  </Card>
);

function Charts({ latency, writes }: DrillCharts) {
  const marks = "at" in latency.x ? (latency.x.marks ?? []) : [];
  return (
    <>
      <p class="marks" lang="en">
        {marks.map(({ kind, name, from }) => (
          <span class={`mark ${kind}`}>{`${name} (${clock(from)})`}</span>
        ))}
      </p>
      <Chart title="Latency" note="slowest request, with its retries" data={latency} />
      <Chart title="Acknowledged writes" note="per second" data={writes} />
    </>
  );
}

function Promises({ promises }: DrillState) {
  if (promises === undefined) return null;
  return (
    <Table
      rows={promises}
      columns={{
        Promised: ({ promised }) => <Message text={promised} />,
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

import { useState } from "preact/hooks";
import { size } from "../../../render/size.js";
import type { History, Measure } from "../../web/protocol.js";
import { duration } from "../format.js";
import { t } from "../words.js";
import { Chart } from "./chart.js";
import { Card } from "./layout.js";

/** The newest points of a history are single observations. Older ones are the peaks of five minutes. */
const singlePoints = 120;

/** @param only a member; all by default */
export function Charts({ history, only }: { history: History | null | undefined; only?: string }) {
  const [wholeDay, setWholeDay] = useState(false);
  if (!history?.at.length) return null;
  const from = wholeDay ? 0 : -singlePoints;
  const [at, leaderChanges] = [history.at.slice(from), history.leaderChanges.slice(from)];
  const shown = Object.entries(history.members).filter(([name]) => (only ?? name) === name);
  const of = (measure: Measure) => shown.map(([name, values]) => [name, values[measure].slice(from)] as const);
  const before = leaderChanges.find((count) => count !== null) ?? 0;
  const changes = leaderChanges.map((count) => (count === null ? null : count - before));
  return (
    <Card title="History">
      <label class="row dim">
        <input type="checkbox" onChange={(event) => setWholeDay(event.currentTarget.checked)} />
        {t("Include the peaks of the last 24 hours")}
      </label>
      <div class="grid charts">
        <Chart title="Latency" at={at} series={of("latencyMs")} format={duration} />
        <Chart title="DB size" at={at} series={of("dbBytes")} format={size} />
        <Chart title="Lag" at={at} series={of("lag")} format={String} />
        <Chart title="Leader changes" at={at} series={[[t("in this period"), changes]]} format={String} />
      </div>
    </Card>
  );
}

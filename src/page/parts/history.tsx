import { size } from "../../render/size.js";
import type { History, Measure } from "../../web/protocol.js";
import { duration } from "../format.js";
import { t } from "../words.js";
import { Chart } from "./chart.js";
import { Card } from "./layout.js";

/** @param only a member; all by default */
export function Charts({ history, only }: { history: History | null | undefined; only?: string }) {
  if (!history?.at.length) return null;
  const { at, members, leaderChanges } = history;
  const shown = Object.entries(members).filter(([name]) => (only ?? name) === name);
  const of = (measure: Measure) => shown.map(([name, values]) => [name, values[measure]] as const);
  const before = leaderChanges.find((count) => count !== null) ?? 0;
  const changes = leaderChanges.map((count) => (count === null ? null : count - before));
  return (
    <Card title="History">
      <div class="grid">
        <Chart title="Latency" at={at} series={of("latencyMs")} format={duration} />
        <Chart title="DB size" at={at} series={of("dbBytes")} format={size} />
        <Chart title="Lag" at={at} series={of("lag")} format={String} />
        <Chart title="Leader changes" at={at} series={[[t("in this period"), changes]]} format={String} />
      </div>
    </Card>
  );
}

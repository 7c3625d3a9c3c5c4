/** The newest drills in the operator's records. */
import type { DrillReport } from "../../../adapters/records/drill-report.ts";
import { drillName } from "../../../cluster-file/drill.ts";
import { drillCharts } from "../../../render/drill-charts.ts";
import { isUnfinished } from "../../../jobs/drill/report.ts";
import type { World } from "../../../world/world.ts";
import type { DrillMeasures, DrillState } from "../state.ts";

/** Enough for one `drill --all`. Each viewer gets them with every update. */
const withCharts = 10;

export const drillsOf = async (_: unknown, { ledger }: World): Promise<DrillState[]> =>
  (await ledger.drills()).slice(0, 20).map((drill, index) => ({
    name: `${drillName(drill)} ${drill.member}`,
    at: Date.parse(drill.at),
    run: drill.run,
    verdict: drill.verdict,
    ...(isUnfinished(drill) && { unfinished: true }),
    measured: measuresOf(drill),
    promises: drill.promises,
    members: drill.members,
    charts: index < withCharts ? drill.timeline && drillCharts(drill.timeline, false) : undefined,
  }));

function measuresOf(drill: DrillReport): DrillMeasures {
  const { longestStallMs, controlStallMs, fullStrengthMs, writes, lost, reads, watchEvents, retried, failed } = drill;
  const { version, findings, notes, advice, spare } = drill;
  return {
    ...{ longestStallMs, controlStallMs, fullStrengthMs, writes, lost, reads, watchEvents, retried, failed },
    ...{ version, findings, notes, advice, spare },
  };
}

import type { DrillReport } from "../../adapters/records/drill-report.js";
import { applyDrill } from "../../use-cases/drill/drill.js";
import { drillPlanning, type DrillOptions } from "../../use-cases/drill/plan-drill.js";
import { makeChange, type Change } from "../change/change.js";
import type { ChangeOptions } from "../change/options.js";
import type { ChangeResult } from "../change/result.js";
import { demandMembers } from "../check-options.js";
import { demandSameName, type NameOptions } from "../consent.js";
import type { Context } from "../context.js";

export interface RunDrillOptions extends ChangeOptions, NameOptions, DrillOptions {}

export interface DrillResult extends ChangeResult {
  /** undefined when no plan was applied. */
  readonly drill: DrillReport | undefined;
}

/** Inflict one fault on one member while clients use the cluster, and judge what they got. */
export const drill = (context: Context, options: RunDrillOptions): Promise<DrillResult> =>
  context.inWorld({}, async (spec, world) => {
    demandMembers(spec, options.member === undefined ? [] : [options.member], "--member");
    demandSameName(spec.name, options);
    let judged: DrillReport | undefined;
    const change: Change = {
      spec,
      world,
      planning: { ...(await drillPlanning(spec, world, options)), goal: "drilled" },
      question: `This is a real fault in ${spec.name}.`,
      needsName: true,
      async apply(request) {
        const report = await applyDrill(request);
        judged = report.drill;
        return report;
      },
    };
    const result = await makeChange(context, change, options);
    return { ...result, drill: judged };
  });

import type { DrillReport, LeftOutDrill } from "../../adapters/records/drill-report.ts";
import { catalogue } from "../../base/errors/catalogue.ts";
import { allDrills, drillName, type Drill } from "../../cluster-file/drill.ts";
import { effectsOfDrills } from "./effects.ts";
import { startHelpersInTurn } from "../connect/workload/open-in-turn.ts";
import type { HostSite } from "../../world/upkeep-world.ts";
import type { ChangeOptions } from "../run/options.ts";
import { demandSameName, obtainConsent, type NameOptions } from "../run/consent.ts";
import type { Context } from "../connect/context.ts";
import type { JobEvent } from "../events.ts";
import { drillOnce, finishEarlier, prepareDrill, type DrillResult } from "./drill.ts";

export interface DrillAllOptions extends Omit<ChangeOptions, "dryRun">, NameOptions {}

export interface DrillAllResult {
  /** Oldest first. Only the last can have another verdict than "held". */
  readonly drills: readonly DrillReport[];
  readonly leftOut: readonly LeftOutDrill[];
  /** That of the drill which did not hold, or was refused. undefined: all have held that the places can do. */
  readonly stoppedAt: DrillResult | undefined;
}

/** Every drill but lose-host, one after the other, until one does not hold. One consent covers them all. */
export const drillAll = (context: Context, options: DrillAllOptions): Promise<DrillAllResult> =>
  context.inWorld({}, async (spec, world) => {
    const site = { spec, world };
    demandSameName(spec.name, options);
    await startHelpersInTurn(site);
    const finished = await finishEarlier(context, site, options);
    if (finished !== undefined) return { drills: [finished.drill], leftOut: [], stoppedAt: finished };
    const leftOut = await impossibleDrills(context, site, options);
    for (const left of leftOut) options.onEvent?.({ type: "drill-left-out", leftOut: left });
    const possible = allDrills.filter((one) => !leftOut.some((left) => drillName(left) === drillName(one)));
    if (possible.length === 0) return { drills: [], leftOut, stoppedAt: undefined };
    const effects = await effectsOfDrills(site, possible);
    options.onEvent?.({ type: "drills-planned", drills: possible, effects });
    const text = `These are real faults in ${spec.name}.`;
    await obtainConsent(options, { cluster: spec.name, text, plan: undefined, needsName: true });
    const drills: DrillReport[] = [];
    for (const one of possible) {
      const onEvent = (event: JobEvent): ReturnType<NonNullable<ChangeOptions["onEvent"]>> =>
        event.type === "result" && leftOutOf(one, event.result) ? undefined : options.onEvent?.(event);
      const result = await drillOnce(context, site, { ...options, ...one, confirm: () => true, onEvent });
      const left = leftOutOf(one, result);
      if (left !== undefined) {
        leftOut.push(left);
        options.onEvent?.({ type: "drill-left-out", leftOut: left });
        continue;
      }
      if (result.drill !== undefined) drills.push(result.drill);
      if (result.drill?.verdict !== "held") return { drills, leftOut, stoppedAt: result };
    }
    return { drills, leftOut, stoppedAt: undefined };
  });

/** Prepares each drill as its run will, so that the question names only those that can run. */
async function impossibleDrills(context: Context, site: HostSite, options: DrillAllOptions): Promise<LeftOutDrill[]> {
  const impossible: LeftOutDrill[] = [];
  for (const one of allDrills) {
    if (options.signal?.aborted === true) break;
    const { kind, plan } = await prepareDrill(context, site, { ...options, ...one });
    const left = leftOutOf(one, plan);
    if (left !== undefined) impossible.push(left);
    // Any other refusal ends the series at this drill, and is reported then.
    else if (kind === "refusal") break;
  }
  return impossible;
}

function leftOutOf(drill: Drill, { problems }: Pick<DrillResult, "problems">): LeftOutDrill | undefined {
  const refusal = problems.find(
    ({ code, severity }) => ["E_DRILL_PLACE", "E_STOP_EFFECT"].includes(code) && severity === "refuse",
  );
  if (refusal === undefined) return undefined;
  const { code, message, found, next = catalogue[code].next } = refusal;
  return { ...drill, why: found === undefined ? message : `${message}: ${found}`, next };
}

import type { DrillReport } from "../../adapters/records/drill-report.ts";
import { isLoss } from "../../cluster-file/drill.ts";
import { applyDrill, type Drilled } from "./apply-drill.ts";
import { drillPlanning, type DrillOptions } from "./plan-drill.ts";
import { startHelpersInTurn } from "../connect/workload/open-in-turn.ts";
import type { HostSite } from "../../world/upkeep-world.ts";
import { makeChange, prepare, type Change } from "../run/change.ts";
import type { ChangeOptions } from "../run/options.ts";
import type { Prepared } from "../run/prepared.ts";
import type { ChangeResult } from "../run/result.ts";
import { demandMembers } from "../run/check-options.ts";
import { demandSameName, type NameOptions } from "../run/consent.ts";
import type { Context } from "../connect/context.ts";
import { finishLast } from "./finish.ts";
import { DrillHealing } from "./healing.ts";

export interface RunDrillOptions extends ChangeOptions, NameOptions, DrillOptions {}

export interface DrillResult extends ChangeResult {
  /** undefined when no plan was applied. That of the last drill, when this call has only finished its repair. */
  readonly drill: DrillReport | undefined;
}

/** Inflict one fault on one member while clients use the cluster, and judge what they got. */
export const drill = (context: Context, options: RunDrillOptions): Promise<DrillResult> =>
  context.inWorld({}, async (spec, world) => {
    demandSameName(spec.name, options);
    await startHelpersInTurn({ spec, world });
    return (await finishEarlier(context, { spec, world }, options)) ?? drillOnce(context, { spec, world }, options);
  });

/** A caller with rules of its own has agreed to one plan, and so finishes nothing. */
export async function finishEarlier(
  context: Context,
  site: HostSite,
  options: ChangeOptions,
): Promise<(DrillResult & { readonly drill: DrillReport }) | undefined> {
  if (options.dryRun === true || context.decide !== undefined) return undefined;
  const finished = await finishLast(context, site, options);
  if (finished !== undefined) options.onEvent?.({ type: "drilled", drill: finished.drill, history: undefined });
  return finished;
}

/** Nothing is tried on a host for such a caller. */
const cannotConsent = ({ confirm, name }: RunDrillOptions): boolean => confirm === undefined && name === undefined;

/** Plans a drill and makes its preflight checks, to learn whether it can run. Only `drillOnce` runs it. */
export async function prepareDrill(context: Context, site: HostSite, options: RunDrillOptions): Promise<Prepared> {
  const planning = await drillPlanning(site.spec, site.world, options);
  const change: Change = { ...site, planning: { ...planning, goal: "drilled" }, question: "" };
  return prepare(context, change, { ...options, skipHostChecks: cannotConsent(options) });
}

export async function drillOnce(context: Context, site: HostSite, options: RunDrillOptions): Promise<DrillResult> {
  const { spec, world } = site;
  demandMembers(spec, options.member === undefined ? [] : [options.member], "--member");
  const planning = await drillPlanning(spec, world, options);
  const isHostLost = planning.fault === "lose-host";
  const healing = isLoss(planning.fault) ? new DrillHealing(context, site, isHostLost, options.signal) : undefined;
  let drilled: Drilled | undefined;
  const change: Change = {
    spec,
    world,
    planning: { ...planning, goal: "drilled" },
    question: isHostLost
      ? `This replaces a member of ${spec.name} with a spare, for good.`
      : `This is a real fault in ${spec.name}.`,
    needsName: true,
    apply: async (request) => (drilled = await applyDrill(request, healing)),
  };
  const result = await makeChange(context, change, { ...options, skipHostChecks: cannotConsent(options) });
  if (drilled === undefined) return { ...result, drill: undefined };
  const { history, ...report } = drilled;
  options.onEvent?.({ type: "drilled", drill: drilled.drill, history });
  return { ...result, report, drill: drilled.drill };
}

import { losesWrites } from "../../engine/copies/judge-copies.ts";
import type { HashComparison } from "../../engine/observe/hashes.ts";
import { mayBeInSetAside } from "../../engine/recovery/loss-phrase.ts";
import type { HostSite } from "../../world/upkeep-world.ts";
import type { Context } from "../connect/context.ts";
import { carryOut, prepare } from "../run/change.ts";
import { demandSameName, type NameOptions } from "../run/consent.ts";
import { inSurvey } from "../run/job.ts";
import type { ChangeOptions, TrialOptions } from "../run/options.ts";
import { planAgain } from "../run/plan-again.ts";
import type { Prepared } from "../run/prepared.ts";
import type { ChangeResult } from "../run/result.ts";
import { settledPlan } from "../run/settled-plan.ts";
import { surveyDatabase } from "../run/survey/survey-database.ts";
import type { PlanOptions } from "../run/survey/survey.ts";
import { lossOfPlan } from "./loss-of-plan.ts";
import { withAppliedFile } from "../run/applied/applied-context.ts";

/** `name` is needed only where writes may be lost. */
export interface RebuildOptions extends ChangeOptions, NameOptions, TrialOptions {
  /** Its name in the cluster file. */
  readonly member: string;
  /** Even if its data is not known to be wrong. */
  readonly force?: boolean | undefined;
}

export interface RebuildResult extends ChangeResult {
  /** The comparison of all members' data; undefined unless a run was done. */
  readonly hashes?: HashComparison;
}

/** Replace wrong or broken data of a member by that of the others. */
export async function rebuild(given: Context, options: RebuildOptions): Promise<RebuildResult> {
  const context = await withAppliedFile(given, options);
  return context.inWorld({}, async (spec, world) => {
    demandSameName(spec.name, options);
    const result = await planAgain(
      async () => carryOut(context, await prepareRebuild(context, { spec, world }, options), options),
      options,
    );
    const hashes = result.report?.outcome === "done" ? result.report.hashes : undefined;
    return hashes === undefined ? result : { ...result, hashes };
  });
}

export async function prepareRebuild(context: Context, site: HostSite, options: RebuildOptions): Promise<Prepared> {
  const { spec, world } = site;
  const { member, force } = options;
  const planning: PlanOptions = { goal: "rebuilt" };
  const planned = await inSurvey(options, spec, () =>
    settledPlan(spec, world, planning, (surveyed) => surveyDatabase(surveyed, world, { rebuild: member, force })),
  );
  const setAside = await lossOfPlan(planned, world);
  const needsName = losesWrites(setAside);
  if (needsName) options.onEvent?.({ type: "loss-found", setAside });
  const question = needsName
    ? `This may lose writes of ${spec.name}.`
    : `Remove ${member} from ${spec.name} and add it again, empty?`;
  const loses = needsName ? mayBeInSetAside : undefined;
  return prepare(context, { spec, world, planning, question, needsName, loses }, options, planned);
}

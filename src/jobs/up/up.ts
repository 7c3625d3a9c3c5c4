import { forgetSettledReplacements } from "../../adapters/records/healing.ts";
import { byHand, quorate } from "../../base/errors/advice.ts";
import { ifQuorateError, QuorateError, QuorateErrors } from "../../base/errors/errors.ts";
import type { Instructions, Remedy } from "../../base/errors/remedy.ts";
import { demandCurrentFile } from "../../cluster-file/replacements.ts";
import { isEmpty, isOverride, type Problem } from "../../engine/plan/plan.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import type { Context } from "../connect/context.ts";
import { applyQuestion, changeAndCheck, type Change } from "../run/change.ts";
import { planningOf, type Allowances, type ChangeOptions, type TrialOptions } from "../run/options.ts";
import type { ChangeResult } from "../run/result.ts";
import { withDeferredEdits } from "./applied-file.ts";
import { blockedPorts } from "./blocked-ports.ts";
import { undo } from "./undo.ts";
import { firstUnfinishedRun } from "./way-back.ts";
import { checkFile } from "../run/applied/guard-plan.ts";
import { inSurvey } from "../run/job.ts";
import { settledPlan } from "../run/settled-plan.ts";
import { onlyStart } from "./only-start.ts";

export interface UpOptions extends ChangeOptions, Allowances, TrialOptions {}

/** Create or change the cluster as its file says, and check its health. */
export async function up(context: Context, options: UpOptions = {}): Promise<ChangeResult> {
  const result = await applyFile(context, options);
  const needsWayBack = result.outcome === "failed" && options.checkHealth !== false;
  const wayBack = needsWayBack ? await wayBackAfter(context, result) : undefined;
  return wayBack === undefined ? result : { ...result, wayBack };
}

const applyFile = (context: Context, options: UpOptions): Promise<ChangeResult> =>
  context.inWorld({ check: true, newPasswords: options.newPassword }, async (spec, world) => {
    demandCurrentFile(spec);
    if (options.dryRun !== true) await forgetSettledReplacements(spec);
    const planning = planningOf(spec, options);
    const triesPorts = options.dryRun !== true && options.skipHostChecks !== true;
    const obstaclesTo: Change["obstaclesTo"] = async (_survey, plan) =>
      triesPorts ? blockedPorts(spec, plan, world) : [];
    const closer: Change["closer"] = (surveyed) => {
      demandCurrentFile(surveyed.spec);
      return withDeferredEdits(surveyed, world.ledger, context.options.env);
    };
    const change = { spec, world, planning, question: applyQuestion(spec), closer, obstaclesTo };
    const planned = await inSurvey(options, spec, () => settledPlan(spec, world, planning, closer));
    const check = await checkFile(context, world, planned.surveyed, "running", options);
    const started = check.takenBack.length === 0 ? undefined : await onlyStart(context, check.takenBack, options);
    return started ?? changeAndCheck(context, change, options, { ...planned, check });
  });

/**
 * The way back from an edit whose run has failed. It is named only after it was planned.
 * Where no plan leads back, it says what is in the way. @returns undefined when the cluster file was not edited
 */
async function wayBackAfter(context: Context, { survey }: ChangeResult): Promise<Instructions | undefined> {
  const run = await context.inWorld({}, (_spec, world) => firstUnfinishedRun(world)).catch(ifQuorateError);
  if (run === undefined) return undefined;
  try {
    return adviceFor(survey.spec, await planned(context, run));
  } catch (error) {
    // The failure of the run matters more, for example than a file that only the earlier text names.
    if (error instanceof QuorateErrors) return adviceFor(survey.spec, blocked(run, error.problems));
    if (error instanceof QuorateError) return adviceFor(survey.spec, blocked(run, [error]));
    throw error;
  }
}

async function planned(context: Context, run: string): Promise<Remedy> {
  const usual = await undo(context, { run, dryRun: true });
  const isUnchanged = isEmpty(usual.plan) && !usual.problems.some(isObstacle);
  if (isUnchanged) return byHand`undo your edit of the cluster file; the members have their previous settings`;
  if (leadsBack(usual)) return byHand`run ${quorate("undo", run)}`;
  const withDowntime = await undo(context, { run, dryRun: true, acceptDowntime: true });
  if (leadsBack(withDowntime)) return byHand`run ${quorate("undo", run, "--accept-downtime")}`;
  const obstacles = withDowntime.problems.filter(isObstacle);
  return blocked(run, obstacles);
}

function blocked(run: string, [first]: readonly { readonly message: string }[]): Remedy {
  const why = first === undefined ? "" : ` (${first.message})`;
  return byHand`first resolve what blocks the undo${why}; until then, ${quorate("undo", run)} cannot undo the whole change`;
}

const leadsBack = ({ outcome, problems }: ChangeResult): boolean => outcome === "planned" && !problems.some(isObstacle);

const isObstacle = (problem: Problem): boolean => problem.severity !== "warn" && !isOverride(problem);

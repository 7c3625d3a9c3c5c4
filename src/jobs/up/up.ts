import { forgetSettledReplacements } from "../../adapters/records/healing.js";
import { demandCurrentFile } from "../../cluster-file/replacements.js";
import { withDeferredEdits } from "./applied-file.js";
import { blockedPorts } from "./blocked-ports.js";
import type { Context } from "../connect/context.js";
import { applyQuestion, changeAndCheck, type Change } from "../run/change.js";
import { planningOf, type Allowances, type ChangeOptions, type TrialOptions } from "../run/options.js";
import type { ChangeResult } from "../run/result.js";
import { wayBackAfter } from "./way-back-after.js";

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
    const closer: Change["closer"] = (surveyed) => withDeferredEdits(surveyed, world.ledger, context.options.env);
    const change = { spec, world, planning, question: applyQuestion(spec), closer, obstaclesTo };
    return changeAndCheck(context, change, options);
  });

import { demandCurrentFile } from "../../cluster-file/replacements.js";
import type { Plan } from "../../engine/plan/plan.js";
import { digestOf } from "../../engine/plan/digest.js";
import { withDeferredEdits } from "./applied-file.js";
import { settledPlan } from "../run/settled-plan.js";
import type { Survey } from "../run/survey/survey.js";
import type { Context } from "../connect/context.js";
import { inSurvey, type JobOptions } from "../run/job.js";
import { planningOf, type Allowances } from "../run/options.js";

export interface Planned {
  readonly plan: Plan;
  readonly survey: Survey;
  /** The same for plans that do the same. */
  readonly digest: string;
}

/** What `up` would do. */
export const plan = (context: Context, options: Allowances & Pick<JobOptions, "onEvent"> = {}): Promise<Planned> =>
  context.inWorld({ check: true, newPasswords: options.newPassword }, async (spec, world) => {
    demandCurrentFile(spec);
    const planned = await inSurvey(options, spec, () =>
      settledPlan(spec, world, planningOf(spec, options), (surveyed) => {
        demandCurrentFile(surveyed.spec);
        return withDeferredEdits(surveyed, world.ledger, context.options.env);
      }),
    );
    return { plan: planned.plan, survey: planned.surveyed, digest: digestOf(planned.plan) };
  });

import { demandCurrentFile } from "../../cluster-file/replacements.ts";
import type { Plan } from "../../engine/plan/plan.ts";
import { digestOf } from "../../engine/plan/digest.ts";
import { withDeferredEdits } from "./applied-file.ts";
import { settledPlan } from "../run/settled-plan.ts";
import type { Survey } from "../run/survey/survey.ts";
import type { Context } from "../connect/context.ts";
import { inSurvey, type JobOptions } from "../run/job.ts";
import { planningOf, type Allowances } from "../run/options.ts";
import type { RevertOptions } from "../run/applied/compare-file.ts";
import { checkFile, withFileChecked } from "../run/applied/guard-plan.ts";

export interface Planned {
  readonly plan: Plan;
  readonly survey: Survey;
  /** The same for plans that do the same. */
  readonly digest: string;
}

/** What `up` would do. */
export const plan = (
  context: Context,
  options: Allowances & RevertOptions & Pick<JobOptions, "onEvent"> = {},
): Promise<Planned> =>
  context.inWorld({ check: true, newPasswords: options.newPassword }, async (spec, world) => {
    demandCurrentFile(spec);
    const planned = await inSurvey(options, spec, () =>
      settledPlan(spec, world, planningOf(spec, options), (surveyed) => {
        demandCurrentFile(surveyed.spec);
        return withDeferredEdits(surveyed, world.ledger, context.options.env);
      }),
    );
    const { surveyed: survey } = planned;
    const checked = withFileChecked(survey, planned.plan, await checkFile(context, world, survey, "running", options));
    return { plan: checked, survey, digest: digestOf(checked) };
  });

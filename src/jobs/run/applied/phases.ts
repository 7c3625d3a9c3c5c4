/** The library's `survey`, `plan` and `apply`, which keep to the applied file as `up` does. */
import { textNow } from "../../../base/files/if-there.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import type { Report } from "../../../engine/apply/apply.ts";
import type { Goal, Plan } from "../../../engine/plan/plan.ts";
import type { World } from "../../../world/world.ts";
import { applyPlan, type ApplyPlanOptions } from "../apply-plan.ts";
import { planOf, survey, type PlanOptions, type Survey } from "../survey/survey.ts";
import type { RevertOptions } from "./compare-file.ts";
import { checkFile, withFileChecked, type FileCheck } from "./guard-plan.ts";
import type { TakenBack } from "./history.ts";

export interface ComparedSurvey extends Survey {
  /** The applied changes that the file at the spec's path would take back; absent when there are none. */
  readonly takenBack?: readonly TakenBack[];
}

const checkOf = (surveyed: Survey, world: World, goal: Goal, text: string | undefined): Promise<FileCheck> =>
  checkFile({ readText: async () => text, options: {} }, world, surveyed, goal, {});

/** Observes the cluster, and compares the spec's file with the applied one. It changes nothing on a host. */
export async function comparedSurvey(spec: Spec, world: World, goal: Goal = "running"): Promise<ComparedSurvey> {
  const surveyed = await survey(spec, world, goal);
  const { takenBack } = await checkOf(surveyed, world, goal, textNow(spec.file));
  return takenBack.length === 0 ? surveyed : { ...surveyed, takenBack };
}

/** Pure: the same survey and options give the same plan. */
export function comparedPlan(
  surveyed: ComparedSurvey,
  options: PlanOptions & Pick<RevertOptions, "acceptRevert"> = {},
): Plan {
  const takenBack = options.acceptRevert === true ? [] : (surveyed.takenBack ?? []);
  return withFileChecked(surveyed, planOf(surveyed, options), { takenBack });
}

/** Applies a plan under the cluster's lock, and records the spec's file as applied. @throws as `applyPlan` */
export async function applyAndRecord(options: ApplyPlanOptions): Promise<Report> {
  const { survey: surveyed, world, plan, file = textNow(options.spec.file) } = options;
  const check = await checkOf(surveyed, world, plan.goal, file);
  return applyPlan({ ...options, recordFile: async () => (file === undefined ? undefined : check.record(file)) });
}

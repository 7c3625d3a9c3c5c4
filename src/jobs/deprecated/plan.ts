/** Plans, and the ways to make one, of earlier releases. */
import type { Spec } from "../../cluster-file/spec.js";
import { isTransient, type Plan, type Stage } from "../../engine/plan/plan.js";
import { planOf, type PlanOptions, type Survey } from "../run/survey/survey.js";
import { addAliases, type Presence, type Always } from "./aliases.js";
import { addFactsAliases, type AliasedFacts } from "./facts.js";
import { stepNames, type AliasedStep } from "./steps.js";

export interface AliasedStage<P extends Presence> extends Stage {
  readonly steps: readonly AliasedStep<P>[];
}

export interface AliasedPlan<P extends Presence> extends Plan {
  readonly before: AliasedFacts<P>;
  readonly stages: readonly AliasedStage<P>[];
  readonly after: AliasedFacts<P>;
}

export interface AliasedPlanOptions extends PlanOptions {
  /** @deprecated Use `suffix`. */
  readonly stamp?: string;
}

/** What would change. Pure: the same survey and options give the same plan. */
export function plan(surveyed: Survey, options?: AliasedPlanOptions): AliasedPlan<Always>;
/** @deprecated Leave out the spec: the survey has it. */
export function plan(spec: Spec, looked: Survey, options?: AliasedPlanOptions): AliasedPlan<Always>;
export function plan(first: Survey | Spec, second?: Survey | AliasedPlanOptions, third?: AliasedPlanOptions): Plan {
  if ("observation" in first) return planWithAliases(first, second as AliasedPlanOptions | undefined);
  const looked = second as Survey;
  return planWithAliases({ ...looked, observation: looked.seen, pathWarnings: looked.told }, third);
}

function planWithAliases(surveyed: Survey, options: AliasedPlanOptions = {}): Plan {
  const planned = planOf(surveyed, { ...options, suffix: options.suffix ?? options.stamp });
  addFactsAliases(planned.before);
  addFactsAliases(planned.after);
  for (const { steps } of planned.stages) for (const step of steps) addAliases(step, stepNames(step, surveyed));
  return planned;
}

/** @deprecated Use `isTransient`, which also covers a plan that is empty for a passing reason. */
export const mayPass = (planned: Plan): boolean =>
  planned.problems.some(({ severity }) => severity === "refuse") && isTransient(planned);

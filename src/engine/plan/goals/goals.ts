/** What a plan may aim at: the table of the goals in `every-goal.ts`, by name. */
import { byHand, quorate } from "../../../base/errors/advice.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import { adviceFor, platformOfCluster } from "../../../platforms/of-cluster.ts";
import type { Plans } from "../../../platforms/platform.ts";
import { forContainers, forStaticPods, forUnits } from "../in-place/variants.ts";
import { refuse } from "../plan.ts";
import * as everyGoal from "./every-goal.ts";
import type { GoalKind } from "./goal.ts";

type NameOf<K> = K extends { readonly goal: infer N } ? N : never;

export type Goal = NameOf<(typeof everyGoal)[keyof typeof everyGoal]>;

export const goals: Readonly<Record<Goal, GoalKind>> = Object.fromEntries(
  Object.values(everyGoal).map((kind) => [kind.goal, kind]),
) as Record<Goal, GoalKind>;

const variants: Readonly<Record<Plans, (usual: GoalKind) => GoalKind | undefined>> = {
  installed: (usual) => usual,
  "static-pods": forStaticPods,
  containers: forContainers,
  units: forUnits,
};

/** The goal with the rules and hazards for the cluster's platform. */
export function goalFor(spec: Spec, goal: Goal): GoalKind {
  const usual = goals[goal];
  const { plans, name } = platformOfCluster(spec);
  const variant = plans && variants[plans](usual);
  if (variant !== undefined) return variant;
  if (usual.changesNoHost === true) return usual;
  const message = `quorate does not change members that are run by ${name}`;
  const next = adviceFor(spec, byHand`${quorate("doctor")} prints the steps of a repair`);
  return {
    ...usual,
    rules: [],
    hazards: [],
    preconditions: [() => [refuse("E_ADOPT_KEEPER", undefined, message, next)]],
  };
}

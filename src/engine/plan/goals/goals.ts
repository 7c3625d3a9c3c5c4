/** What a plan may aim at: the table of the goals in `every-goal.ts`, by name. */
import { isKubeadm } from "../../../cluster-file/kubeadm.js";
import type { Spec } from "../../../cluster-file/spec.js";
import { forKubeadm } from "../kubeadm/goals.js";
import * as everyGoal from "./every-goal.js";
import type { GoalKind } from "./goal.js";

type NameOf<K> = K extends { readonly goal: infer N } ? N : never;

export type Goal = NameOf<(typeof everyGoal)[keyof typeof everyGoal]>;

export const goals: Readonly<Record<Goal, GoalKind>> = Object.fromEntries(
  Object.values(everyGoal).map((kind) => [kind.goal, kind]),
) as Record<Goal, GoalKind>;

/** The goal with the rules and hazards for this kind of cluster. */
export const goalFor = (spec: Spec, goal: Goal): GoalKind => (isKubeadm(spec) ? forKubeadm(goals[goal]) : goals[goal]);

/** What may prevent a plan, found in the observation before planning. One small check per hazard; all are run. */
import type { Observation } from "../observe/observation.js";
import type { Facts } from "../observe/facts.js";
import type { Spec } from "../cluster-file/spec.js";
import { goals } from "./goals/goals.js";
import { unfinishedHazards } from "./hazards/unfinished.js";
import type { Goal, Problem } from "./plan.js";
import type { PlanRequest } from "./request.js";

export interface HazardContext {
  readonly spec: Spec;
  readonly request: PlanRequest;
  readonly goal: Goal;
  readonly version: string;
  readonly clusterId: string;
  readonly observation: Observation;
  readonly facts: Facts;
  readonly moveAside: readonly string[];
}

export type HazardCheck = (context: HazardContext) => Problem[];

export function hazards(context: HazardContext): Problem[] {
  const goal = goals[context.goal];
  const unfinished = goal.fences === true || goal.stopsMembers === true ? [] : unfinishedHazards(context);
  // The other checks would advise on a state that is about to change, such as to move data aside.
  return unfinished.length > 0 ? unfinished : goal.hazards.flatMap((check) => check(context));
}

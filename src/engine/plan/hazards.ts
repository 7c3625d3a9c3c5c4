/** What may prevent a plan, found in the observation before planning. One small check per hazard; all are run. */
import type { Connection } from "../../cluster-file/connection.ts";
import type { Observation } from "../observe/observation.ts";
import type { Facts } from "../observe/facts.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { goalFor } from "./goals/goals.ts";
import { expiryHazards } from "./hazards/expiry.ts";
import { shutOutHazards } from "./hazards/own-certificate.ts";
import { otherFilesHazards, ownershipHazards } from "./hazards/ownership.ts";
import { unfinishedHazards } from "./hazards/unfinished.ts";
import type { Goal, Problem } from "./plan.ts";
import type { PlanRequest } from "./request.ts";
import type { TlsOutlook } from "./connections/simulate.ts";
import type { UnresolvedNames } from "./hazards/names.ts";

export interface HazardContext<C extends Connection = Spec> {
  readonly spec: C;
  readonly request: PlanRequest<C>;
  readonly goal: Goal;
  readonly version: string;
  readonly clusterId: string;
  readonly observation: Observation;
  readonly facts: Facts;
  readonly moveAside: readonly string[];
  /** For the rule of new connections; absent where quorate installs no certificates. */
  readonly outlook?: TlsOutlook | undefined;
  /** The cluster ID in the operator's records. */
  readonly recordedClusterId?: string | undefined;
  /** Absent until a plan has been made whose steps need a name. */
  readonly unresolved?: UnresolvedNames | undefined;
  /** The plan is the basis of an adoption, which makes the members' units quorate's. */
  readonly adopts?: boolean | undefined;
}

export type HazardCheck<C extends Connection = Spec> = (context: HazardContext<C>) => Problem[];

export function hazards(context: HazardContext): Problem[] {
  const goal = goalFor(context.spec, context.goal);
  const changesHosts = goal.changesNoHost !== true;
  const unusable = goal.preconditions?.flatMap((check) => check(context)) ?? [];
  if (unusable.length > 0) return unusable;
  const foreign = changesHosts ? ownershipHazards(context, goal) : [];
  // The other checks would advise changes to what is not quorate's.
  if (foreign.length > 0) return foreign;
  const unfinished = goal.fences === true || goal.stopsMembers === true ? [] : unfinishedHazards(context);
  // The other checks would advise on a state that is about to change, such as to move data aside.
  if (unfinished.length > 0) return unfinished;
  const expired = expiryHazards(context);
  if (expired.length > 0) return expired;
  const shutOut = shutOutHazards(context);
  if (shutOut.length > 0) return shutOut;
  const problems = goal.hazards.flatMap((check) => check(context));
  return changesHosts ? withRefusals(problems, otherFilesHazards(context, goal, problems)) : problems;
}

/** A refusal takes the place of a milder report of the same problem. */
function withRefusals(problems: readonly Problem[], refusals: readonly Problem[]): Problem[] {
  const isSame = (one: Problem, other: Problem): boolean => one.code === other.code && one.member === other.member;
  return [...problems.filter((problem) => !refusals.some((refusal) => isSame(problem, refusal))), ...refusals];
}

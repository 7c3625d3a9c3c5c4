/** Tries the orders in which a plan can change certificates and settings, and takes the first that cuts nothing. */
import { converge } from "../converge.ts";
import { goals } from "../goals/goals.ts";
import type { Plan, Problem } from "../plan.ts";
import type { PlanRequest } from "../request.ts";
import { firstCut, type Cut } from "./first-cut.ts";
import { missingKey } from "./missing-keys.ts";
import { checkpointsOf, firstCheckpoint, type Checkpoint, type TlsContext } from "./simulate.ts";

export interface Order {
  readonly request: PlanRequest;
  readonly plan: Plan;
  readonly first: Checkpoint;
  readonly last: Checkpoint;
  readonly cut: Cut | undefined;
  /** The refusal for a step that needs a private key which is not here. */
  readonly lack: Problem | undefined;
}

export const isSafe = ({ cut, lack }: Order): boolean => cut === undefined && lack === undefined;

/** @returns the usual order, certificates first, unless only the other one is safe */
export function bestOrder(context: TlsContext, problems: readonly Problem[]): Order {
  const usual = tryOrder(context, context.request, problems);
  if (isSafe(usual) || context.goal !== "running") return usual;
  const other = tryOrder(context, { ...context.request, certificatesLast: true }, problems);
  return isSafe(other) ? other : usual;
}

function tryOrder(context: TlsContext, request: PlanRequest, problems: readonly Problem[]): Order {
  const plan = converge(request, context.facts, problems);
  const first = firstCheckpoint(context);
  const later = checkpointsOf(context, first, plan);
  return {
    request,
    plan,
    first,
    last: later.at(-1) ?? first,
    cut: firstCut(first, later, goals[context.goal].fences === true),
    lack: missingKey(context, plan),
  };
}

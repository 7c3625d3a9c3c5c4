/** The job of the library for each action of healing. */
import { invariant } from "../../base/errors/errors.ts";
import { withReplacements, type Replacement } from "../../cluster-file/replacements.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { losesWrites } from "../../engine/copies/judge-copies.ts";
import { applyQuestion, carryOut, prepare } from "../run/change.ts";
import type { ChangeOptions } from "../run/options.ts";
import type { ChangeResult } from "../run/result.ts";
import type { Context } from "../connect/context.ts";
import { rebuild } from "../recover/rebuild.ts";
import { runRepair } from "../doctor/run-repair.ts";
import { settledPlan } from "../run/settled-plan.ts";
import { lossOfPlan } from "../recover/loss-of-plan.ts";
import type { HealAction } from "./decision.ts";
import type { PlanOptions } from "../run/survey/survey-values.ts";
import { withAppliedFile } from "../run/applied/applied-context.ts";

export async function runAction(given: Context, action: HealAction, options: ChangeOptions): Promise<ChangeResult> {
  if (action.kind === "shrink" || action.kind === "rebuild") {
    const { repair, member } = action;
    // Only the job knows how far its last run has come.
    if (repair === undefined) return rebuild(given, { ...options, member });
    return runRepair(given, repair, options);
  }
  const context = await withAppliedFile(given, options);
  const changed = specAfter(action, await context.readSpec());
  // Members in containers are not remembered, so a learner that is taken out of their spec has to be named.
  const remove = action.kind === "remove-learner" && changed.workload !== undefined ? [action.id] : [];
  const planning: PlanOptions = { remove, clients: "leave" };
  return context.inWorld({ spec: changed }, async (spec, world) => {
    const planned = await settledPlan(spec, world, planning);
    const setAside = await lossOfPlan(planned, world);
    const needsName = losesWrites(setAside);
    if (needsName) options.onEvent?.({ type: "loss-found", setAside });
    const change = { spec, world, planning, question: applyQuestion(spec), needsName, withoutFile: true };
    return carryOut(context, await prepare(context, change, options, planned), options);
  });
}

function specAfter(action: HealAction, spec: Spec): Spec {
  if (action.kind === "replace") return withReplacements(spec, newReplacements(action, spec));
  if (action.kind === "retire") return spec;
  return { ...spec, members: spec.members.filter(({ name }) => name !== action.member) };
}

/** Empty for an action that goes on, since that is recorded already. */
export function newReplacements(action: HealAction, { members, heal }: Spec): Replacement[] {
  if (action.kind !== "replace" || members.some(({ name }) => name === action.spare)) return [];
  const spare = heal?.spares.find(({ name }) => name === action.spare);
  invariant(spare !== undefined, "a spare is chosen from the spec");
  return [{ member: action.member, spare, at: new Date().toISOString() }];
}

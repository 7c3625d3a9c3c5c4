/** An `up` from an older cluster file still starts stopped members, since that takes no change back. */
import { refused, type Plan } from "../../engine/plan/plan.ts";
import type { Context } from "../connect/context.ts";
import { appliedContext } from "../run/applied/applied-context.ts";
import { unchecked } from "../run/applied/guard-plan.ts";
import type { TakenBack } from "../run/applied/history.ts";
import { olderFileLeft } from "../run/applied/older-file.ts";
import { applyQuestion, changeAndCheck } from "../run/change.ts";
import type { ChangeOptions } from "../run/options.ts";
import type { ChangeResult } from "../run/result.ts";
import { settledPlan } from "../run/settled-plan.ts";

function onlyStarts(plan: Plan): boolean {
  const kinds = new Set(plan.stages.flatMap(({ steps }) => steps.map(({ kind }) => kind)));
  return !refused(plan) && kinds.delete("start-member") && [...kinds].every((kind) => kind === "forget-stops");
}

/**
 * Plans with the applied file where that counts, and otherwise with this machine's.
 * @returns undefined when that plan does anything else, or nothing
 */
export async function onlyStart(
  given: Context,
  takenBack: readonly TakenBack[],
  options: ChangeOptions,
): Promise<ChangeResult | undefined> {
  const context = (await appliedContext(given))?.context ?? given;
  return context.inWorld({}, async (spec, world) => {
    const { surveyed, plan: starting } = await settledPlan(spec, world);
    if (!onlyStarts(starting)) return undefined;
    const plan = { ...starting, problems: [...starting.problems, olderFileLeft(spec, takenBack)] };
    const change = { spec, world, planning: {}, question: applyQuestion(spec), withoutFile: true };
    return changeAndCheck(context, change, { ...options, planAgain: false }, { surveyed, plan, check: unchecked });
  });
}

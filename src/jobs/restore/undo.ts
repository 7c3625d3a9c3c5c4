import { ifQuorateError } from "../../base/errors/errors.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { refused, type Plan } from "../../engine/plan/plan.ts";
import { settledPlan } from "../run/settled-plan.ts";
import { withWayBack } from "./survey-undo.ts";
import type { World } from "../../world/world.ts";
import { makeChange, type Change } from "../run/change.ts";
import type { ChangeOptions } from "../run/options.ts";
import type { ChangeResult } from "../run/result.ts";
import type { Context } from "../connect/context.ts";

const changeOf = (spec: Spec, world: World): Change => ({
  spec,
  world,
  planning: { goal: "restore-undone" },
  closer: (surveyed) => withWayBack(surveyed, world),
  question: `Return cluster "${spec.name}" to its old data?`,
});

/** Give up an unfinished restore, and return to the old data and units. */
export const undoRestore = (context: Context, options: ChangeOptions = {}): Promise<ChangeResult> =>
  context.inWorld({}, (spec, world) => makeChange(context, changeOf(spec, world), options));

/** @returns undefined when no plan leads back now */
export async function planUndo(spec: Spec, world: World): Promise<Plan | undefined> {
  const { planning, closer } = changeOf(spec, world);
  const planned = await settledPlan(spec, world, planning, closer).catch(ifQuorateError);
  return planned === undefined || refused(planned.plan) ? undefined : planned.plan;
}

import { ifQuorateError } from "../../base/errors/errors.js";
import type { Spec } from "../../cluster-file/spec.js";
import { refused, type Plan } from "../../engine/plan/plan.js";
import { settledPlan } from "../run/settled-plan.js";
import { withWayBack } from "./survey-undo.js";
import type { World } from "../../world/world.js";
import { makeChange, type Change } from "../run/change.js";
import type { ChangeOptions } from "../run/options.js";
import type { ChangeResult } from "../run/result.js";
import type { Context } from "../connect/context.js";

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

import { QuorateError } from "../../base/errors/errors.js";
import type { Spec } from "../../cluster-file/spec.js";
import type { Facts } from "../../engine/observe/facts.js";
import { refused } from "../../engine/plan/plan.js";
import { settledPlan } from "../../use-cases/change/settled-plan.js";
import { withWayBack } from "../../use-cases/restore/undo-restore.js";
import type { HostSite } from "../../world/upkeep-world.js";
import type { World } from "../../world/world.js";
import { makeChange, type Change } from "../change/change.js";
import type { ChangeOptions } from "../change/options.js";
import { hasEnded, type ChangeResult } from "../change/result.js";
import type { Context } from "../context.js";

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

/**
 * Undoes a restore that has failed while the old cluster was stopped for it. Until a host records that clients may
 * return, the new cluster has taken no write, so that loses none.
 * @param before the facts from which the restore was planned
 * @returns whether it is undone
 */
export async function undoUnlessUsed(context: Context, { spec, world }: HostSite, before: Facts): Promise<boolean> {
  const members = Object.values(before.members);
  if (members.every(({ serving }) => serving !== "yes") || members.some(({ restore }) => restore)) return false;
  const change = changeOf(spec, world);
  try {
    const planned = await settledPlan(spec, world, change.planning, change.closer);
    const isUnused = spec.members.every(({ name }) => {
      const { reachable, restore } = planned.plan.before.members[name] ?? {};
      return reachable === "yes" && restore?.phase !== "checked";
    });
    if (!isUnused) return false;
    const result = await makeChange({ ...context, decide: undefined }, change, { checkHealth: false }, planned);
    return hasEnded(result);
  } catch (error) {
    if (error instanceof QuorateError) return false;
    throw error;
  }
}

/** Whether the way back can be planned now. */
export async function canUndoRestore(spec: Spec, world: World): Promise<boolean> {
  const { planning, closer } = changeOf(spec, world);
  try {
    return !refused((await settledPlan(spec, world, planning, closer)).plan);
  } catch (error) {
    if (error instanceof QuorateError) return false;
    throw error;
  }
}

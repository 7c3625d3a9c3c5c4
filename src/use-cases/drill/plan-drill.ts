/** Chooses the fault of a drill, and plans it. */
import { faults, type Fault } from "../../cluster-file/drill.js";
import type { Spec } from "../../cluster-file/spec.js";
import type { Plan } from "../../engine/plan/plan.js";
import type { World } from "../../world/world.js";
import { settledPlan } from "../change/settled-plan.js";
import type { PlanOptions, Survey } from "../change/survey.js";

export interface DrillOptions {
  /** By default "kill-follower" with `member`, and otherwise the one that follows the fault of the last drill. */
  readonly fault?: Fault | undefined;
  /** By default the leader, or the follower after it in the cluster file. */
  readonly member?: string | undefined;
}

export type DrillPlanning = Pick<PlanOptions, "fault" | "only">;

export async function drillPlanning(spec: Spec, world: World, { fault, member }: DrillOptions): Promise<DrillPlanning> {
  if (member !== undefined) return { fault: fault ?? "kill-follower", only: [member] };
  const inTurn = spec.drill?.faults ?? faults;
  const [last] = await world.ledger.drills();
  return { fault: fault ?? inTurn[(inTurn.findIndex((one) => one === last?.fault) + 1) % inTurn.length] };
}

/** Changes nothing. @returns a plan, which may be refused, and the options with which `applyDrill` is to be called */
export async function planDrill(
  spec: Spec,
  world: World,
  options: DrillOptions = {},
): Promise<{ readonly surveyed: Survey; readonly plan: Plan; readonly planning: DrillPlanning }> {
  const planning = await drillPlanning(spec, world, options);
  return { ...(await settledPlan(spec, world, { ...planning, goal: "drilled" })), planning };
}

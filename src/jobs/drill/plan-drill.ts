/** Chooses the fault of a drill, and plans it. */
import { QuorateError } from "../../base/errors/errors.ts";
import { faults, isCut, type Fault } from "../../cluster-file/drill.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import type { Plan } from "../../engine/plan/plan.ts";
import type { World } from "../../world/world.ts";
import { settledPlan } from "../run/settled-plan.ts";
import type { PlanOptions, Survey } from "../run/survey/survey.ts";

export interface DrillOptions {
  /** By default "kill-follower" with `member`, and otherwise the one that follows the fault of the last drill. */
  readonly fault?: Fault | undefined;
  /** By default the leader, or the follower after it in the cluster file. */
  readonly member?: string | undefined;
  /** For isolate-leader and isolate-follower: the member cannot dial its peers, and they still reach it. */
  readonly oneWay?: boolean | undefined;
}

export type DrillPlanning = Pick<PlanOptions, "fault" | "only" | "oneWay">;

/** @throws QuorateError E_USAGE */
export async function drillPlanning(spec: Spec, world: World, options: DrillOptions): Promise<DrillPlanning> {
  const { fault, member, oneWay = false } = options;
  if (oneWay && !isCut(fault))
    throw new QuorateError("E_USAGE", "only a cut has a direction", {
      next: "name isolate-leader or isolate-follower, or leave out --one-way",
    });
  const direction = oneWay && { oneWay };
  if (member !== undefined) return { fault: fault ?? "kill-follower", only: [member], ...direction };
  const inTurn = spec.drill?.faults ?? faults;
  const last = (await world.ledger.drills()).find((one) => inTurn.includes(one.fault));
  const next = inTurn[(inTurn.findIndex((one) => one === last?.fault) + 1) % inTurn.length];
  return { fault: fault ?? next, ...direction };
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

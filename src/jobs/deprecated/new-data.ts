/** Earlier releases carried the new data of a repair in the world. */
import type { MemberSpec, Spec } from "../../cluster-file/spec.js";
import { KeptCopies } from "../../data/salvage/kept-copies.js";
import type { DatabaseCopies, NewData, Salvaged, SalvageOrder } from "../../data/salvage/order.js";
import type { InspectionRequest as TodaysRequest } from "../adopt/inspect-cluster.js";
import type { Survey } from "../run/survey/survey.js";
import * as today from "../recover/plan-recovery.js";
import type { World } from "../../world/world.js";
import { SalvagedAhead } from "./salvage-ahead.js";

export interface NewDataNames {
  /** @deprecated The survey's `newData` has the throw-away start, and the staging waits for it. */
  restoredDataTried?(): Promise<unknown>;
  /** @deprecated `salvage` takes the copies as an argument. */
  readonly keptCopies?: DatabaseCopies;
  /** @deprecated The survey of `planRecovery` has `newData`. */
  salvageAhead?(member: MemberSpec, order: SalvageOrder): Promise<Pick<Salvaged, "coordination">>;
}

export interface InspectionRequest extends TodaysRequest {
  readonly open: (spec: Spec) => Promise<World & NewDataNames>;
}

/** By the copies of its world, which a program may have spread into another object. */
const plannedData = new WeakMap<DatabaseCopies, NewData>();

export function newDataAliases(world: World): NewDataNames & Partial<Pick<World, "salvage" | "close">> {
  const salvage = world.salvage?.bind(world);
  if (salvage === undefined) return {};
  const ahead = new SalvagedAhead();
  const keptCopies = new KeptCopies();
  return {
    keptCopies,
    salvage: async (member, order, copy, kept = keptCopies) => ahead.take(order) ?? salvage(member, order, copy, kept),
    salvageAhead: (member, order) => ahead.keep(order, () => salvage(member, order, undefined, keptCopies)),
    async close() {
      await Promise.allSettled([ahead.close(), keptCopies.close(), plannedData.get(keptCopies)?.remove()]);
      await world.close();
    },
  };
}

/**
 * Changes nothing. A plan solves one case: apply it, and call this again until the case is "healthy".
 * @param world removes the plan's new data at the next plan, or when it is closed
 * @throws QuorateError E_FENCE, E_SNAPSHOT, and E_HOST_* when a host fails while its files are read
 */
export async function planRecovery(
  spec: Spec,
  world: World & NewDataNames,
  options: today.PlanningOptions = {},
): Promise<today.PlannedRecovery> {
  const { keptCopies: copies } = world;
  const planned = await today.planRecovery(spec, world, { ...options, copies });
  const { newData, ...surveyed } = planned.surveyed;
  if (newData === undefined) return planned;
  if (copies === undefined) return newData.remove().then(() => ({ ...planned, surveyed }));
  await plannedData.get(copies)?.remove();
  plannedData.set(copies, newData);
  return planned;
}

export function withAwaitedTrial<S extends Survey>(survey: S, world: NewDataNames): S {
  if (world.restoredDataTried === undefined || survey.restoration === undefined) return survey;
  const tryOut = async (): Promise<void> => {
    await Promise.all([survey.newData?.tryOut(), world.restoredDataTried?.()]);
  };
  return {
    ...survey,
    newData: { files: {}, remove: async () => undefined, ...survey.newData, isSound: false, tryOut },
  };
}

/** Whether and how a cluster differs from its file. */
import type { DriftState, PlanView } from "./state.js";
import type { Watched } from "./watched.js";

export const hasDrifted = ({ stages, problems }: PlanView): boolean =>
  stages.length > 0 || problems.some(({ severity }) => severity !== "warn");

export const driftOf = (plan: PlanView, { memory: { pendingSince }, shared }: Watched): DriftState => ({
  ...{ plan, pendingSince, drifted: hasDrifted(plan), steps: plan.stages.flatMap(({ steps }) => steps).length },
  overdue: pendingSince !== undefined && Date.now() - pendingSince > shared.paces.planOverdue,
});

export const driftLine = ({ problems, summary }: PlanView): string =>
  problems.find(({ severity }) => severity !== "warn")?.message ?? summary;

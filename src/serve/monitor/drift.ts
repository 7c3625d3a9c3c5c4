/** Whether and how a cluster differs from its file. */
import type { DriftState, PlanView, ProblemView } from "./state.ts";
import type { Watched } from "./watched.ts";

const isDrift = ({ severity, isOfQuota }: ProblemView): boolean => severity !== "warn" && isOfQuota !== true;

export const hasDrifted = ({ stages, problems }: PlanView): boolean => stages.length > 0 || problems.some(isDrift);

export const driftOf = (plan: PlanView, { memory: { pendingSince }, shared }: Watched): DriftState => ({
  ...{ plan, pendingSince, drifted: hasDrifted(plan), steps: plan.stages.flatMap(({ steps }) => steps).length },
  overdue: pendingSince !== undefined && Date.now() - pendingSince > shared.paces.planOverdue,
});

export const driftLine = ({ problems, summary }: PlanView): string => problems.find(isDrift)?.message ?? summary;

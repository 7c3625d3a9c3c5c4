/** Makes a recovery's new data while it is planned. Only that shows which keys are left out, since the WAL may change any. */
import { ifQuorateError } from "../../base/errors/errors.js";
import { memberNamed } from "../../cluster-file/spec.js";
import type { NewData } from "../../data/salvage/order.js";
import { refused } from "../../engine/plan/plan.js";
import { workplaceOf } from "../../engine/recovery/workplace.js";
import { survivorsData, type CopyData } from "../../engine/steps/copy-data.js";
import type { World } from "../../world/world.js";
import type { PlannedRecovery, PlanningOptions } from "./plan-recovery.js";

/** @returns the step whose data is to be made now, if there is one */
function stepToPrepare(
  { diagnosis, plan, survivors }: PlannedRecovery,
  options: PlanningOptions,
): CopyData | undefined {
  const step = plan.stages.flatMap(({ steps }) => steps).find((one) => one.kind === "copy-data");
  if (step === undefined || refused(plan) || diagnosis.isSupposed === true) return undefined;
  const dependsOnData = step.order.setsBack !== undefined || survivors.some((one) => one.isUnchecked);
  return dependsOnData || options.makesData === true ? step : undefined;
}

/** @returns undefined when no data was made, also because the survey has fetched the database already */
export async function withDataOnHost(
  planned: PlannedRecovery,
  world: World,
  options: PlanningOptions,
): Promise<PlannedRecovery | undefined> {
  const { surveyed, survivors } = planned;
  const step = stepToPrepare(planned, options);
  const chosen = survivors.find(({ name }) => name === step?.member);
  if (step === undefined || (chosen?.store?.source !== "api" && chosen?.isUnchecked !== true)) return undefined;
  const member = memberNamed(surveyed.spec, step.member);
  const workplace = workplaceOf(surveyed, member, step.order.version);
  const salvaged = workplace && (await world.salvageOnHost?.(member, step.order, workplace, options.copies));
  if (salvaged === undefined) return undefined;
  const checked = survivors.map((one) => (one === chosen ? { ...one, isUnchecked: undefined } : one));
  return withData({ ...planned, survivors: checked }, step, { ...salvaged, files: { [step.member]: salvaged.files } });
}

export async function withFetchedData(
  planned: PlannedRecovery,
  world: World,
  options: PlanningOptions,
): Promise<PlannedRecovery> {
  const step = stepToPrepare(planned, options);
  if (step === undefined || world.salvage === undefined) return planned;
  const context = { ...planned.surveyed, world };
  // The preflight checks and the step meet the same obstacle, and report it with their advice.
  return withData(planned, step, await survivorsData(step, context, undefined, options.copies).catch(ifQuorateError));
}

function withData(planned: PlannedRecovery, { order }: CopyData, newData: NewData | undefined): PlannedRecovery {
  const surveyed = { ...planned.surveyed, newData };
  if (order.setsBack === undefined) return { ...planned, surveyed };
  const coordination = newData?.coordination ?? "unread";
  const hasUnlistedLeases = newData?.hasUnlistedLeases;
  const diagnosis = { ...planned.diagnosis, coordination, ...(hasUnlistedLeases && { hasUnlistedLeases }) } as const;
  return { ...planned, surveyed, diagnosis };
}

/** A process that waits for a hung disk cannot be stopped, and nothing can be written beside it. */
import { again, joined } from "../../../base/errors/advice.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { hungDiskRemedies, hungDisksIn, hungDiskText } from "../../observe/hung-disk.ts";
import type { Observation } from "../../observe/observation.ts";
import { kindOf, type Step } from "../../steps/kinds.ts";
import type { HazardContext } from "../hazards.ts";
import { refuse, type Plan, type Problem } from "../plan.ts";

export const hungDiskRefusals = (spec: Spec, observation: Observation): Problem[] =>
  hungDisksIn(spec, observation).map(([name, disk]) => {
    const advice = adviceFor(spec, ...hungDiskRemedies(name, disk), joined("; then ", again));
    return refuse("E_DISK_HANGS", name, hungDiskText(name, disk), advice);
  });

export function hungDiskHazards({ spec, observation }: HazardContext, { stages }: Plan): Problem[] {
  const steps = stages.flatMap((stage) => stage.steps).filter(needsDisk);
  return hungDiskRefusals(spec, observation).filter(({ member }) => steps.some((step) => step.member === member));
}

function needsDisk(step: Step): boolean {
  const { process, risk, actsOn } = kindOf(step);
  return process !== undefined || (risk === "data" && actsOn === "host");
}

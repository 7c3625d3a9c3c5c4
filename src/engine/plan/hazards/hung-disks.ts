/** A process that waits for a hung disk cannot be stopped, and nothing can be written beside it. */
import { again, joined } from "../../../base/errors/advice.js";
import type { Spec } from "../../../cluster-file/spec.js";
import { adviceFor } from "../../../platforms/of-cluster.js";
import { hungDiskRemedies, hungDisksIn, hungDiskText } from "../../observe/hung-disk.js";
import type { Observation } from "../../observe/observation.js";
import { kindOf, type Step } from "../../steps/kinds.js";
import type { HazardContext } from "../hazards.js";
import { refuse, type Plan, type Problem } from "../plan.js";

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

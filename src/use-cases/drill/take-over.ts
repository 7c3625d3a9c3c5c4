/**
 * After a drill was killed, the host of its lost member still waits to put that member back. In the middle of another
 * repair, that would start the old data in place of the new member.
 */
import type { DrillReport } from "../../adapters/records/drill-report.js";
import { QuorateError } from "../../base/errors/errors.js";
import type { Plan } from "../../engine/plan/plan.js";
import { kindOf, type Step } from "../../engine/steps/kinds.js";
import { affectsMember } from "../../engine/steps/step.js";
import type { HostSite } from "../../world/upkeep-world.js";
import { whileLocked } from "../change/locking.js";

/** Far longer than a drill and its host's wait. Asking the host can cost a privileged helper. */
const mayWaitForMs = 86_400_000;

/**
 * @param now milliseconds since the epoch
 * @returns the member that this drill has left to its host, if a step stops, starts, moves or removes it
 */
export function memberToTakeOver(
  last: DrillReport | undefined,
  steps: readonly Step[],
  now: number,
): string | undefined {
  if (last?.openLoss === undefined || now - Date.parse(last.at) > mayWaitForMs) return undefined;
  const { member } = last.openLoss;
  return steps.some((step) => step.member === member && affectsMember(kindOf(step).risk)) ? member : undefined;
}

/** To be called before the plan is applied, so that its run sees what the host has done until then. */
export async function takeOverLostMember({ spec, world }: HostSite, plan: Plan, command: string): Promise<void> {
  try {
    const [last] = await world.ledger.drills();
    const steps = plan.stages.flatMap((stage) => stage.steps);
    const member = memberToTakeOver(last, steps, world.clock.now());
    if (member === undefined) return;
    await whileLocked(spec, world, command, () => world.host(member).act([{ do: "cancel-undo" }]));
  } catch (error) {
    // A drill's records must not keep a repair from running. The run itself reports a lock, or a host that fails.
    if (!(error instanceof QuorateError)) throw error;
  }
}

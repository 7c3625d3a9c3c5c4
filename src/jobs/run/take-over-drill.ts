/**
 * After a drill was killed, the host of its lost member still waits to put that member back. In the middle of another
 * repair, that would start the old data in place of the new member.
 */
import type { DrillReport } from "../../adapters/records/drill-report.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { asFailure } from "../../data/backup/failure.ts";
import type { Plan } from "../../engine/plan/plan.ts";
import { kindOf, type Step } from "../../engine/steps/kinds.ts";
import { affectsMember } from "../../engine/steps/step.ts";
import type { HostSite } from "../../world/upkeep-world.ts";
import { whileLocked } from "./locking.ts";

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

/**
 * To be called before the plan is applied, so that its run sees what the host has done until then. Neither a drill's
 * records nor a host that fails keep a repair from running.
 * @returns a warning if the host could not be told
 */
export async function takeOverLostMember(
  { spec, world }: HostSite,
  plan: Plan,
  command: string,
): Promise<string | undefined> {
  const drills = await world.ledger.drills().catch(asFailure);
  if (drills instanceof QuorateError) return undefined;
  const steps = plan.stages.flatMap((stage) => stage.steps);
  const member = memberToTakeOver(drills[0], steps, world.clock.now());
  if (member === undefined) return undefined;
  const cancel = (): Promise<void> => world.host(member).act([{ do: "cancel-undo" }]);
  const failure = await whileLocked(spec, world, command, cancel).catch(asFailure);
  if (!(failure instanceof QuorateError)) return undefined;
  return (
    `The undo of an unfinished drill was not cancelled: ${failure.message} (${failure.code}). ` +
    `If the host of ${member} still waits to run it, it may start the old data during this run.`
  );
}

/** What the steps of drills share: the host has the undo of a fault before the fault begins. */
import type { HostAction } from "../../adapters/host/host.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { withFindings, withMember, type Facts } from "../observe/facts.ts";
import { restartMember, type RestartMember } from "./restart-member.ts";
import type { FaultActions, Refusal, StepBase, StepContext } from "./step.ts";

export interface FaultStep<Kind extends string = string> extends StepBase<Kind> {
  /** The role in which the operator has agreed to its fault. */
  readonly role: "leader" | "follower";
}

/** Seconds by which the host's own undo is later than quorate's. */
const marginSeconds = 3;
/** Seconds for the actions that begin a fault. */
const beginningSeconds = 30;

/** The member must be one that could be restarted now. */
export function guardFault(step: FaultStep & Pick<RestartMember, "awaitsApiServer">, now: Facts): Refusal | undefined {
  if (now.members[step.member]?.leader !== (step.role === "leader"))
    return { code: "E_DRILL", message: `${step.member} no longer has the role of ${step.role}` };
  const { member, awaitsApiServer } = step;
  const restart = { member, awaitsApiServer, unit: "", config: "", version: "", why: "", downtime: false };
  return restartMember.guard?.({ ...restart, kind: "restart-member" }, now);
}

/** The facts after a fault that leaves the process as it is. */
export const afterInterruption = ({ member }: FaultStep, now: Facts): Facts =>
  withFindings(withMember(now, member, { serving: "yes", caughtUp: "yes", connected: "yes" }), { drilled: member });

export const dataOf = ({ member }: FaultStep, { members }: Spec): string =>
  members.find(({ name }) => name === member)?.paths.data ?? "";

export const lastingSeconds = (seconds: number): number => seconds + marginSeconds;

/** Begins the fault, lets it last, and ends it. */
export async function inflict(
  { member }: FaultStep,
  { begin, undo }: FaultActions,
  seconds: number,
  { world }: StepContext,
): Promise<void> {
  const host = world.host(member);
  try {
    // The second schedule counts from the fault itself, however long that was on its way.
    await host.act([
      { do: "schedule-undo", undo, seconds: seconds + beginningSeconds },
      ...begin,
      { do: "schedule-undo", undo, seconds: lastingSeconds(seconds) },
    ]);
    await (world.lookout?.whileFaultLasts(seconds * 1_000) ?? world.clock.sleep(seconds * 1_000));
  } finally {
    await host.act([{ do: "undo-now" }]);
  }
}

export const trialOf = ({ data, traffic, undo }: FaultActions): HostAction => ({
  do: "try-fault",
  data,
  traffic,
  undo,
});

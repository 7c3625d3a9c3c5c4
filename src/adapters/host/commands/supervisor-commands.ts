/** Turns the actions that concern a member's supervisor into commands. */
import type { HostAction, HostQuestion } from "../host.ts";
import { textOfCall } from "../script-call.ts";
import { timeoutAfter, type ActionOf, type Control, type TrialLimits } from "../places/controls.ts";
import { supervisorOf } from "../places/supervisors.ts";
import type { Command } from "./command.ts";

/** The member of a host, as far as its supervisor needs to know it. */
export interface SupervisedMember {
  readonly service: Pick<HostQuestion["service"], "kind" | "unitPath" | "place">;
  /** quorate's own folder on the host. */
  readonly state: string;
}

type SupervisorAction = ActionOf<
  | "reload-units"
  | "enable"
  | "disable"
  | "start"
  | "stop"
  | "hold"
  | "release"
  | "try-stop"
  | "revive"
  | "forget-starts"
  | "try-unit"
  | "stop-control-plane"
  | "start-control-plane"
>;

/** A single member is ready after one election timeout, which etcd limits to 50 s. */
const trialLimits: TrialLimits = { seconds: 90, logLines: 20 };

/** @returns undefined when this supervisor has nothing to do. @param later the actions after this one */
export function supervisorCommand(
  action: SupervisorAction,
  member: SupervisedMember,
  later: readonly HostAction[],
): Command | undefined {
  const { controls } = supervisorOf(member);
  const context = { unitPath: member.service.unitPath, place: member.service.place, state: member.state, later };
  switch (action.do) {
    case "reload-units":
      return commandOf(controls.reload(context));
    case "enable":
      return commandOf(controls.enable(action, context));
    case "disable":
      return commandOf(controls.disable(action, context));
    case "start":
      return commandOf(controls.start(action, context));
    case "stop":
      return commandOf(controls.stop(action, context));
    case "hold":
      return commandOf(controls.hold?.(action));
    case "release":
      return commandOf(controls.release?.(action));
    case "try-stop":
      return commandOf(controls.tryStop?.(action));
    case "revive":
      return commandOf(controls.revive?.(action, context));
    case "forget-starts":
      return commandOf(controls.forgetStarts?.());
    case "stop-control-plane":
      return commandOf(controls.controlPlane?.stop(context));
    case "start-control-plane":
      return commandOf(controls.controlPlane?.start(context));
    case "try-unit": {
      const seconds = action.limitSeconds ?? trialLimits.seconds;
      return {
        intent: "start a throw-away etcd",
        script: textOfCall(controls.trial(action, { ...trialLimits, seconds })),
        payload: async () => new TextEncoder().encode(action.text),
        timeoutMs: timeoutAfter(seconds),
        answer: (stdout) => action.answer(stdout.trim() === "ready" ? undefined : stdout.trim()),
      };
    }
  }
}

function commandOf(control: Control | undefined): Command | undefined {
  if (control === undefined) return undefined;
  const { intent, timeoutMs } = control;
  return { intent, script: textOfCall(control), ...(timeoutMs !== undefined && { timeoutMs }) };
}

import { dependentsIn } from "../../adapters/host/set-off.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { withFindings } from "../observe/facts.ts";
import { dataOf, guardFault, inflict, type FaultStep } from "./fault.ts";
import { restartMember, type RestartMember } from "./restart-member.ts";
import type { FaultActions, StepKind } from "./step.ts";

/** The fault of a drill: SIGKILL for a member, which its host then starts again with the unit that it has. */
export interface KillMember
  extends FaultStep<"kill-member">, Pick<RestartMember, "unit" | "config" | "version" | "awaitsApiServer"> {
  /** kubelet decides when it starts again. */
  readonly isPod?: true | undefined;
}

/** Longer than the `RestartSec` of quorate's units, so that systemd's own restart is part of the drill. */
const downSeconds = 6;

const asRestart = (step: KillMember): RestartMember => ({ ...step, kind: "restart-member", why: "", downtime: false });

function fault(step: KillMember, spec: Spec, dependents: readonly string[] = []): FaultActions {
  const data = dataOf(step, spec);
  return {
    data,
    begin: [{ do: "signal", signal: "KILL", data }],
    undo: [{ do: "revive", unit: step.unit, dependents }],
  };
}

export const killMember: StepKind<KillMember> = {
  kind: "kill-member",
  risk: "restart",
  sign: () => "!",
  actsOn: "host",
  guardedBy: ["cluster", "proposals"],
  process: "restarts",
  disturbs: () => ({ kind: "kill" }),
  timeoutMs: restartMember.timeoutMs,
  title: ({ isPod }) =>
    isPod === true
      ? "kill etcd; kubelet starts it again"
      : `kill etcd; its host starts it again after ${downSeconds} s`,
  guard: guardFault,
  effect: (step, now) => withFindings(restartMember.effect(asRestart(step), now), { drilled: step.member }),
  fault,
  run(step, context) {
    const host = context.hostOf(step.member);
    const dependents = host?.reach === "reachable" ? dependentsIn(host.stopEffects ?? []) : [];
    return inflict(step, fault(step, context.spec, dependents), downSeconds, context);
  },
};

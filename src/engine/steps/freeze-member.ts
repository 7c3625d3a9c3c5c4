import type { Spec } from "../../cluster-file/spec.ts";
import { afterInterruption, dataOf, guardFault, inflict, lastingSeconds, type FaultStep } from "./fault.ts";
import type { FaultActions, StepKind } from "./step.ts";

/** The fault of a drill: SIGSTOP for a member, and SIGCONT after a while. */
export interface FreezeMember extends FaultStep<"freeze-member"> {
  readonly seconds: number;
}

function fault(step: FreezeMember, spec: Spec): FaultActions {
  const data = dataOf(step, spec);
  return { data, begin: [{ do: "signal", signal: "STOP", data }], undo: [{ do: "signal", signal: "CONT", data }] };
}

export const freezeMember: StepKind<FreezeMember> = {
  kind: "freeze-member",
  risk: "pause",
  sign: () => "!",
  actsOn: "host",
  guardedBy: ["cluster", "proposals"],
  process: "interrupts",
  disturbs: ({ seconds }) => ({ kind: "freeze", seconds: lastingSeconds(seconds) }),
  timeoutMs: 120_000,
  guardTimeoutMs: 30_000,
  title: ({ seconds }) => `freeze etcd for ${seconds} s; its host wakes it by itself`,
  guard: guardFault,
  effect: afterInterruption,
  fault,
  run: (step, context) => inflict(step, fault(step, context.spec), step.seconds, context),
};

import type { PeerTraffic } from "../../adapters/host/host.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { afterInterruption, dataOf, guardFault, inflict, lastingSeconds, type FaultStep } from "./fault.ts";
import type { FaultActions, StepKind } from "./step.ts";

/** The fault of a drill: a member's peer traffic is dropped for a while. Clients still reach it. */
export interface IsolateMember extends FaultStep<"isolate-member"> {
  readonly seconds: number;
  readonly traffic: PeerTraffic;
}

function fault(step: IsolateMember, spec: Spec): FaultActions {
  const { traffic, seconds } = step;
  const data = dataOf(step, spec);
  return {
    data,
    traffic,
    begin: [{ do: "cut-peers", data, traffic, seconds: lastingSeconds(seconds) }],
    undo: [{ do: "mend-peers", data, port: traffic.port }],
  };
}

export const isolateMember: StepKind<IsolateMember> = {
  kind: "isolate-member",
  risk: "pause",
  sign: () => "!",
  actsOn: "host",
  guardedBy: ["cluster", "proposals"],
  process: "interrupts",
  disturbs: ({ seconds }) => ({ kind: "cut", seconds: lastingSeconds(seconds) }),
  timeoutMs: 120_000,
  guardTimeoutMs: 30_000,
  title({ seconds, traffic }) {
    const what = traffic.accepted.length === 0 ? "the connections that it dials to its peers" : "all its peer traffic";
    return `drop ${what} for ${seconds} s, with nftables; that ends by itself`;
  },
  guard: guardFault,
  effect: afterInterruption,
  fault,
  run: (step, context) => inflict(step, fault(step, context.spec), step.seconds, context),
};

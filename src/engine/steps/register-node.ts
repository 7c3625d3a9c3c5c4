import { byHand, quorate } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { withMember } from "../observe/facts.ts";
import type { StepBase, StepKind } from "./step.ts";

/** Let kubeadm finish a node that a restore has made: its role, its taint, and kubelet's own certificate. */
export interface RegisterNode extends StepBase<"register-node"> {
  /** Has kubeadm's configuration for the node. */
  readonly folder: string;
}

export const registerNode: StepKind<RegisterNode> = {
  kind: "register-node",
  risk: "none",
  actsOn: "host",
  timeoutMs: 60_000,
  title: () => "mark the node as one of the control plane, and give kubelet its own certificate",
  effect: ({ member }, now) => withMember(now, member, { unregistered: undefined }),
  run: ({ member, folder }, { world }) =>
    world
      .host(member)
      .act([{ do: "register-node", folder }])
      .catch((error: unknown) => {
        if (error instanceof QuorateError && error.code === "E_HOST_COMMAND")
          error.advise([byHand`the data is restored; correct the cause, and ${quorate("up")} finishes the node`]);
        throw error;
      }),
};

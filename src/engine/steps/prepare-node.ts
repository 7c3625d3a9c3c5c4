import { invariant } from "../../base/errors/errors.ts";
import { digestOf } from "../../base/files/digest.ts";
import { memberNamed } from "../../cluster-file/spec.ts";
import { withMember } from "../observe/facts.ts";
import type { StepBase, StepKind } from "./step.ts";

/** Put the control plane's files of a backup on a host, and let kubeadm make it a node whose pods stay stopped. */
export interface PrepareNode extends StepBase<"prepare-node"> {
  /** The name of the backup. The files themselves are secrets, so the world has them. */
  readonly backup: string;
}

export const prepareNode: StepKind<PrepareNode> = {
  kind: "prepare-node",
  risk: "none",
  // The run reads the node before it writes, so no later command may be sent in between.
  actsOn: "operator",
  timeoutMs: 60_000,
  title: ({ backup }) => `install the CAs of backup ${backup}, and set up the node with kubeadm`,
  effect({ member }, now) {
    const { controlPlane = "stopped", apiServer = "no" } = now.members[member] ?? {};
    return withMember(now, member, { unit: digestOf(""), enabled: "yes", unregistered: true, controlPlane, apiServer });
  },
  run({ member }, { spec, world }) {
    invariant(world.nodeMaker !== undefined, "a node is to be made without the files of a backup");
    return world.nodeMaker.make(memberNamed(spec, member));
  },
};

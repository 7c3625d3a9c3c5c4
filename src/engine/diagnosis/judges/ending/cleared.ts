/** A log tells why the last start failed. The host can show that this obstacle has been removed since. */
import { onlyIf } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { ReachedHost } from "../../evidence/host-evidence.ts";
import { platformOf } from "../../site-of.ts";
import { isAbsent } from "./runs.ts";

/** The host of a member that does not run, unless a container has ports, addresses and mounts of its own. */
export function idleHostOf(evidence: ClusterEvidence, member: MemberEvidence): ReachedHost | undefined {
  const { host } = member;
  const isShared = platformOf(evidence).plans !== "containers";
  return host?.state === "reached" && isShared && isAbsent(member) ? host : undefined;
}

/** Otherwise its last line is seconds old, and shows an obstacle that the host does not. */
export const isGivenUp = ({ supervisor }: ReachedHost): boolean =>
  supervisor !== undefined && supervisor.kind !== "kubelet" && ["stopped", "failed"].includes(supervisor.state);

/** @param next for what else gives the same line */
export const startAgain = (start: Remedy, next: Remedy): Remedy[] => [
  start,
  onlyIf("it fails in the same way again", next),
];

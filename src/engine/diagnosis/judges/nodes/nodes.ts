/** What the judges of static pods have in common. Other clusters have no nodes, so these find nothing there. */
import { byHand, command, quorate, withBlank } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { NodeEvidence } from "../../evidence/installation-evidence.ts";
import { installedOf, isLed, lacksData } from "../of-observed.ts";

export interface OnNode extends MemberEvidence {
  readonly node: NodeEvidence;
  /** The path of its manifest. */
  readonly unit: string;
}

export const ofNode = { isCertain: true, isOfNode: true } as const;

export const nodesIn = ({ members }: ClusterEvidence): OnNode[] =>
  members.flatMap((member) => {
    const node = installedOf(member)?.node;
    const unit = member.service?.unit;
    return node === undefined || unit === undefined ? [] : [{ ...member, node, unit }];
  });

export function stoppedPods(member: MemberEvidence): string[] {
  const node = installedOf(member)?.node;
  const pods = node === undefined ? [] : [{ program: "etcd", manifest: node.manifest }, ...node.controlPlane];
  return pods.filter(({ manifest }) => manifest === "stopped").map(({ program }) => program);
}

/** `kubeadm reset` empties both the manifests and the data directory. */
export const isReset = (one: OnNode): boolean => one.node.manifest === "absent" && lacksData(one);

/** The address and the token of the cluster are missing. */
const joining = withBlank(command("kubeadm", "join", "--control-plane"));

/** For a node that is given up. Without a quorum, etcd removes no member. */
export function removalOf({ members }: ClusterEvidence, { name, id, isUnexpected, compared }: MemberEvidence): Remedy {
  if (!members.some(isLed)) return { kind: "recover" };
  if (compared?.isUnlisted === true)
    return byHand`run ${joining} on a node of that name and address, and then ${quorate("up")}; or remove ${name} from the cluster file`;
  const remove = quorate("up", "--remove", isUnexpected === true ? (id ?? name) : name);
  return byHand`run ${remove}, so that ${joining} works again`;
}

/** What the causes on kubeadm's nodes have in common. Other clusters have no nodes, so these find nothing there. */
import type { NodeFact, Reachable } from "../../../../adapters/host/host.js";
import { adviceWord } from "../../../../base/errors/advice.js";
import type { MemberSpec } from "../../../../cluster-file/spec.js";
import { reachableHost } from "../../observation.js";
import type { Evidence } from "../cause.js";
import { hasLeader } from "../symptoms.js";

export interface ObservedNode {
  readonly name: string;
  readonly member: MemberSpec;
  readonly host: Reachable;
  readonly node: NodeFact;
}

export const nodesIn = ({ spec, observation }: Evidence): ObservedNode[] =>
  spec.members.flatMap((member) => {
    const host = reachableHost(observation, member.name);
    return host?.node === undefined ? [] : [{ name: member.name, member, host, node: host.node }];
  });

export const lacksData = ({ host: { data } }: ObservedNode): boolean => data.kind === "absent" || data.kind === "empty";

/** Without a quorum, etcd removes no member. @param member its name or ID */
export const removalStep = (evidence: Evidence, member: string): string =>
  hasLeader(evidence)
    ? `run \`quorate up --remove ${adviceWord(member)}\`, so that \`kubeadm join --control-plane\` works again`
    : "run `quorate recover`";

/** The first aid for a slow leader. */
import { adviceWord } from "../../../../base/errors/advice.js";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.js";
import { isStarved, readsOf } from "./reads.js";
import { isLeader, othersOf, statusOf } from "./roles.js";
import { syncsOf } from "./syncs.js";

/** The remedy, after a transfer of leadership where the member leads and a voter is known to be quick. */
export function afterTransfer(evidence: ClusterEvidence, member: MemberEvidence, remedy: string): string {
  const { etcdctlFlags } = evidence.access;
  const successor = othersOf(evidence, member).find((other) => isFit(evidence, other))?.id;
  if (!isLeader(member) || successor === undefined || etcdctlFlags === undefined) return remedy;
  const command = ["etcdctl" + etcdctlFlags, "move-leader", adviceWord(successor)].join(" ");
  return `let another member lead with \`${command}\`; then ${remedy}`;
}

const isFit = (evidence: ClusterEvidence, member: MemberEvidence): boolean =>
  statusOf(member)?.isLearner === false &&
  readsOf(member) !== undefined &&
  !isStarved(evidence, member) &&
  (syncsOf(member)?.meanMs ?? 0) < 100;

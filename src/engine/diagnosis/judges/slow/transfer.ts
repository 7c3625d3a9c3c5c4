/** The first aid for a slow leader. */
import { byHand, etcdctl } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import { isStarved, readsOf } from "./reads.ts";
import { isLeader, othersOf, statusOf } from "./roles.ts";
import { syncsOf } from "./syncs.ts";

/** The remedy, after a transfer of leadership where the member leads and a voter is known to be quick. */
export function afterTransfer(
  evidence: ClusterEvidence,
  member: MemberEvidence,
  remedies: readonly Remedy[],
): readonly Remedy[] {
  const successor = othersOf(evidence, member).find((other) => isFit(evidence, other))?.id;
  if (!isLeader(member) || successor === undefined || evidence.access.etcdctlFlags === undefined) return remedies;
  return [byHand`let another member lead with ${etcdctl("move-leader", successor)}`, ...remedies];
}

const isFit = (evidence: ClusterEvidence, member: MemberEvidence): boolean =>
  statusOf(member)?.isLearner === false &&
  readsOf(member) !== undefined &&
  !isStarved(evidence, member) &&
  (syncsOf(member)?.meanMs ?? 0) < 100;

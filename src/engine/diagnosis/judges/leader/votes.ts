import type { ClusterEvidence } from "../../evidence/cluster-evidence.ts";
import { quorumOf } from "../../../observe/quorum.ts";
import { hasLeader } from "../peers/member-state.ts";
import { rosterOf } from "../peers/roster.ts";
import type { Absent } from "./absent.ts";

/** A member that runs misses its leader, and the voters that are left are too few. */
export function isQuorumLost(evidence: ClusterEvidence, absent: readonly Absent[]): boolean {
  const voters = rosterOf(evidence).filter(({ isLearner }) => !isLearner);
  const left = voters.filter(({ name }) => !absent.some(({ peer }) => peer.name === name));
  const leaders = left.map(({ seen }) => hasLeader(seen));
  return left.length < quorumOf(voters.length) && leaders.includes(false) && !leaders.includes(true);
}

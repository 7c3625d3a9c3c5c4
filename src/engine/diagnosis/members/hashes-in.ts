/** Which members have the same data, by the hashes in the evidence. Pure. */
import { judgeHashes, type HashComparison, type MemberHash } from "../../observe/hashes.ts";
import type { StatusEvidence } from "../evidence/api-evidence.ts";
import type { ClusterEvidence, MemberEvidence } from "../evidence/cluster-evidence.ts";
import { lastingEnd } from "../judges/ending/runs.ts";

export function hashesIn({ members, listed }: ClusterEvidence): HashComparison {
  const voters = members.filter(({ id }) => listed?.some((one) => one.id === id && !one.isLearner) ?? true);
  const hashOf = ({ api }: MemberEvidence): StatusEvidence["hash"] => (api?.state === "serving" ? api.hash : undefined);
  const first = voters.find((member) => hashOf(member) !== undefined);
  const revision = first && hashOf(first)?.revision;
  const hashes = voters.map((member): MemberHash => {
    const found = hashOf(member);
    const isComparable = found !== undefined && found.revision === revision && member.clusterId === first?.clusterId;
    return {
      name: member.name,
      url: member.api?.url ?? "",
      memberId: member.id,
      version: member.version,
      hash: isComparable ? found.hash : undefined,
      compactRevision: isComparable ? BigInt(found.compactRevision) : undefined,
      why: undefined,
    };
  });
  return judgeHashes(revision === undefined ? undefined : BigInt(revision), hashes);
}

/** It has exited at etcd's check of its data, and those that run differ among themselves. So it may be right. */
export const isWitness = (evidence: ClusterEvidence, member: MemberEvidence): boolean =>
  lastingEnd(member)?.kind === "data-inconsistent" && hashesIn(evidence).verdict === "differ";

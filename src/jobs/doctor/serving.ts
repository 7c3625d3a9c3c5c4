/** The members that gave their status. */
import type { StatusEvidence } from "../../engine/diagnosis/evidence/api-evidence.ts";
import type { ClusterEvidence, MemberEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.ts";

export type Serving = MemberEvidence & { readonly api: StatusEvidence };

export const servingMembers = ({ members }: ClusterEvidence): Serving[] =>
  members.filter((member): member is Serving => member.api?.state === "serving");

/** The median time of a request that needs neither disk nor peers; 0 when none was timed. */
export function usualAnswerMs({ api }: Serving): number {
  const times = (api.timings?.localMs ?? []).toSorted((a, b) => a - b);
  return times[Math.floor(times.length / 2)] ?? 0;
}

/** A member that is this slow gets no request that reads its database. */
export const isStruggling = (member: Serving): boolean => usualAnswerMs(member) > 500;

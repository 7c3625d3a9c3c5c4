/** What the judges of slowness ask about a member. */
import type { StatusEvidence } from "../../evidence/api-evidence.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { ReachedHost } from "../../evidence/host-evidence.ts";

export const statusOf = ({ api }: MemberEvidence): StatusEvidence | undefined =>
  api?.state === "serving" ? api : undefined;

export const hostOf = ({ host }: MemberEvidence): ReachedHost | undefined =>
  host?.state === "reached" ? host : undefined;

export const isLeader = (member: MemberEvidence): boolean =>
  member.id !== undefined && statusOf(member)?.leaderId === member.id;

export const othersOf = ({ members }: ClusterEvidence, member: MemberEvidence): MemberEvidence[] =>
  members.filter((other) => other !== member);

/** A slow leader slows every request; a slow follower, mostly those of its own clients. */
export const slowRequestsAt = (member: MemberEvidence): string =>
  isLeader(member) ? `all requests are slow: they wait for the leader, ${member.name}` : `${member.name} is slow`;

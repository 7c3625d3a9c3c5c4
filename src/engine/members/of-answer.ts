/** A running member's answers as a source of the member list. Pure. */
import type { MemberListing, MemberStatus } from "../../adapters/etcd/cluster.ts";
import type { MemberList } from "../../cluster-file/member-list.ts";

export const listInAnswer = (of: string, status: MemberStatus, { members }: MemberListing): MemberList => ({
  source: "answer",
  of,
  members,
  clusterId: status.clusterId,
  index: Number(status.raftAppliedIndex),
  term: Number(status.raftTerm),
  revision: Number(status.revision),
  memberId: status.memberId,
  leaderId: status.leaderId === "0" ? undefined : status.leaderId,
});

/** Tries edits of the members' files, once the member list is known. The files' texts stay out of the evidence. Pure. */
import type { ClusterEvidence, MemberEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import { isServing } from "../../engine/diagnosis/judges/ending/runs.ts";
import { memberListIn } from "../../engine/diagnosis/members/list-in-evidence.ts";
import { namesEveryMember } from "../../engine/members/choose-list.ts";
import { tryEdits } from "../../engine/observe/settings/edits/try-edits.ts";
import type { ExaminedHost } from "./hosts/host-subject.ts";

export function withTriedEdits(evidence: ClusterEvidence, hosts: readonly ExaminedHost[]): ClusterEvidence {
  const list = memberListIn(evidence);
  const listed = list !== undefined && namesEveryMember(list) ? list.members : undefined;
  const tried = (member: MemberEvidence): MemberEvidence => {
    // A member's name may be wrong, and that is among the mistakes.
    const trial = hosts.find(({ host }) => host === member.host)?.trial;
    if (trial === undefined) return member;
    const { settings = {}, version } = member;
    const triedEdits = tryEdits({ ...trial, listed, serving: isServing(member) ? { settings, version } : undefined });
    return {
      ...member,
      ...(triedEdits && { triedEdits }),
      ...(trial.version !== undefined && { nextVersion: trial.version }),
    };
  };
  return { ...evidence, members: evidence.members.map(tried) };
}

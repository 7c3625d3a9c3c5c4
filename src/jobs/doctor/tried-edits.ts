/** Tries edits of the members' files, once the member list is known. The files' texts stay out of the evidence. Pure. */
import type { ClusterEvidence, MemberEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.js";
import { isServing } from "../../engine/diagnosis/judges/ending/runs.js";
import { memberListIn } from "../../engine/diagnosis/members/list-in-evidence.js";
import { namesEveryMember } from "../../engine/members/choose-list.js";
import { tryEdits } from "../../engine/observe/settings/edits/try-edits.js";
import type { ExaminedHost } from "./hosts/host-subject.js";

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

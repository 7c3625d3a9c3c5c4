import { onlyIf } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import { advisedRepair } from "../../members/advised-repair.ts";
import { triageOf } from "../../members/wreck-in-evidence.ts";
import type { Ended, Ending } from "./ending.ts";
import { hasRepairs } from "../../evidence/access.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import { ledMembers } from "./others.ts";

export const memberRemoved: Ending = {
  id: "member-removed",
  texts: ["the member has been permanently removed from the cluster"],
  cause: "its data has the ID of a member that was removed",
  remedy: "move the data aside, and add the member again",
  leadsTo: ["removed-member-calls"],
  liesIn: "data",
  inFiles: (member, evidence) => {
    if (member.data?.files?.isRemoved === true) return "its own ID is among the removed ones";
    return isUnlisted(member, evidence) ? `its ID, ${member.id}, is not in the member list of its cluster` : undefined;
  },
  explain: (ended) => ({
    clause: "it was removed from the cluster",
    what: `${ended.member.name} was removed from the cluster, and its data cannot join again`,
    remedies: comeBack(ended),
    restoreIsUseless: true,
  }),
};

/** A member that is removed while it is down has no word of that in its files or its log. Damage says more. */
function isUnlisted(member: MemberEvidence, evidence: ClusterEvidence): boolean {
  const { id, clusterId, data } = member;
  if (id === undefined || data?.files === undefined || data.files.damage !== undefined) return false;
  const isOfThisCluster = ledMembers(evidence, member).some((other) => other.clusterId === clusterId);
  return isOfThisCluster && evidence.listed?.every((one) => one.id !== id) === true;
}

function comeBack({ evidence, member, start }: Ended): Remedy[] {
  const { name, settings } = member;
  const setAside: Remedy = { kind: "set-data-aside", member: name };
  const add: Remedy = { kind: "add-member", member: name };
  if (hasRepairs(evidence.access)) return triageOf(evidence).kind === "rebuild" ? [add] : advisedRepair(evidence);
  const peerUrls = settings?.["initial-advertise-peer-urls"]?.split(",") ?? [];
  const isAdded = evidence.listed?.some((one) => one.peerUrls.some((url) => peerUrls.includes(url))) === true;
  const stop: Remedy = { kind: "stop", members: [name] };
  if (!isAdded) return [stop, ...[setAside, add].map((remedy) => onlyIf("it is still wanted", remedy))];
  return [
    stop,
    setAside,
    { kind: "set-flags", members: [name], flags: { "initial-cluster-state": "existing" } },
    start,
  ];
}

/** A member's state for the triage, from its answers, its files, its process and the end of its log. Pure. */
import type { MemberList } from "../../../cluster-file/member-list.ts";
import { hasBootstrapped } from "../../members/bootstrapped.ts";
import type { MemberState } from "../../triage/wreck.ts";
import { hasRepairs } from "../evidence/access.ts";
import type { ClusterEvidence, MemberEvidence } from "../evidence/cluster-evidence.ts";
import { isEmpty, wasForced } from "../judges/copies.ts";
import { isBootstrapping, newBeginning } from "../judges/ending/beginnings.ts";
import { mayBeMended } from "../judges/ending/present.ts";
import { isAbsent, isServing, lastingEnd } from "../judges/ending/runs.ts";
import { installedOf, lacksData } from "../judges/of-observed.ts";
import { runs } from "../judges/peers/member-state.ts";
import { hashesIn, isWitness } from "./hashes-in.ts";
import { listsIn, memberListIn } from "./list-in-evidence.ts";

export function stateIn(evidence: ClusterEvidence, member: MemberEvidence): MemberState {
  const state = ownStateOf(evidence, member);
  const needsHost = state === "damaged" || state === "empty" || state === "other-history";
  return needsHost && hasRepairs(evidence.access) && !hasPlaceIn(evidence, member) ? "unreached" : state;
}

function ownStateOf(evidence: ClusterEvidence, member: MemberEvidence): MemberState {
  if (hasBegunEmpty(evidence, member)) return "empty";
  if (isOfOtherHistory(evidence, member)) return "other-history";
  if (isServing(member)) return ofAnswering(evidence, member);
  const ofData = inFiles(member) ?? (isWitness(evidence, member) ? undefined : inLastLine(member));
  if (ofData !== undefined) return ofData;
  if (isVouchedFor(evidence, member)) return "serving";
  if (!hasPlaceIn(evidence, member)) return "unreached";
  if (runs(member) === true && lastingEnd(member) === undefined) return "waiting";
  return member.data?.files === undefined ? "unread" : "stopped";
}

/** On one machine of a cluster, the others' hosts are not read. Where none was read, the job reaches them all. */
export function hasPlaceIn({ access, members }: ClusterEvidence, member: MemberEvidence): boolean {
  if (member.isUnexpected === true || member.installation?.state === "unseen") return false;
  if (member.host !== undefined) return member.host.state === "reached";
  const isAtHand =
    member.log !== undefined ||
    ((member.api ?? member.data) !== undefined && members.every(({ host }) => host === undefined));
  return hasRepairs(access) && members.includes(member) && isAtHand;
}

/** It has bootstrapped an empty cluster, or is about to. */
export function hasBegunEmpty(evidence: ClusterEvidence, member: MemberEvidence): boolean {
  const { name, compared, api } = member;
  if (compared?.hasOwnCluster === true) return true;
  if (compared?.replacedData !== undefined) return compared.skipsEntries !== true;
  // The member markers of a cluster file keep this from happening unasked.
  if (evidence.access.canRepair !== true) return false;
  const lists = listsIn(evidence);
  const own = lists.find(({ of, source }) => of === name && (source === "answer" || source === "data"));
  if (own !== undefined && hasBootstrapped(own, [...lists, ...inBackup(evidence, own.members)])) return true;
  if (api?.state !== "serving") return isBootstrapping(evidence, member) && member.data?.files?.hasKeys !== true;
  const leader = evidence.members.find(({ id }) => id !== undefined && id === api.leaderId);
  return api.revision <= 1 && (newBeginning(member) ?? (leader && newBeginning(leader))) !== undefined;
}

/** The last backup is that of these members, even where its own list was not read. */
const inBackup = ({ lastBackup }: ClusterEvidence, members: MemberList["members"]): MemberList[] =>
  lastBackup === undefined
    ? []
    : [{ source: "backup", members, clusterId: lastBackup.clusterId, revision: lastBackup.revision }];

function isOfOtherHistory(evidence: ClusterEvidence, member: MemberEvidence): boolean {
  const { compared, clusterId, data, id } = member;
  if (compared?.isFromBeforeRecovery === true || compared?.dataOwner !== undefined) return true;
  if (data?.files?.isRemoved === true) return true;
  const list = memberListIn(evidence);
  const hasSoundData = isServing(member) || (data?.content === "member" && inFiles(member) === undefined);
  if (list?.leaderId === undefined || !hasSoundData) return false;
  if (wasForced(member) && leadsAlone(evidence, member)) return true;
  return (clusterId ?? list.clusterId) !== list.clusterId || !list.members.some((one) => one.id === (id ?? one.id));
}

/** It is its own leader, while other members have another. */
export function leadsAlone({ members }: ClusterEvidence, member: MemberEvidence): boolean {
  const leaderOf = ({ api }: MemberEvidence): string | undefined =>
    api?.state === "serving" ? api.leaderId : undefined;
  const ofOthers = members.flatMap((other) => (other === member ? [] : (leaderOf(other) ?? [])));
  return (
    member.id !== undefined && leaderOf(member) === member.id && ofOthers.length > 0 && !ofOthers.includes(member.id)
  );
}

function ofAnswering(evidence: ClusterEvidence, { name, api }: MemberEvidence): MemberState {
  if (hashesIn(evidence).odd.includes(name)) return "damaged";
  return api?.state === "serving" && api.leaderId === undefined ? "waiting" : "serving";
}

function inFiles(member: MemberEvidence): MemberState | undefined {
  const files = member.data?.files;
  // A start that fails leaves an empty database, and perhaps a WAL without entries.
  const isBlank = files?.database?.appliedIndex === 0 && files.lastIndex === 0 && isEmpty(member);
  if (lacksData(member) || isBlank) return "empty";
  const installed = installedOf(member);
  return files?.damage !== undefined || (installed?.isMarked === true && installed.lacksLog) ? "damaged" : undefined;
}

/** By the kind of the line with which etcd has ended. etcd may find damage that a reading of its files does not. */
const statesAtEnd: Readonly<Record<string, readonly [MemberState, "data" | "damage"]>> = {
  "damaged-database": ["damaged", "damage"],
  "damaged-log": ["damaged", "damage"],
  "old-database": ["damaged", "damage"],
  "data-inconsistent": ["damaged", "data"],
  "lost-entries": ["damaged", "data"],
  "bitnami-not-listed": ["damaged", "data"],
  "data-missing": ["empty", "data"],
  "data-deleted": ["empty", "data"],
  // etcd reads its bootstrap settings only when it has no WAL.
  "join-failed": ["empty", "data"],
  "member-count-unequal": ["empty", "data"],
  "discovery-failed": ["empty", "data"],
  "member-removed": ["other-history", "data"],
};

function inLastLine(member: MemberEvidence): MemberState | undefined {
  const end = lastingEnd(member);
  if (end === undefined || !Object.hasOwn(statesAtEnd, end.kind)) return undefined;
  const [state, liesIn = "data"] = statesAtEnd[end.kind] ?? [];
  if (mayBeMended(member, liesIn)) return undefined;
  return end.kind === "lost-entries" && end.fields["last"] === "0" ? "empty" : state;
}

/** quorate cannot ask it, and a member with a leader follows it or is connected to it. */
const isVouchedFor = ({ members }: ClusterEvidence, member: MemberEvidence): boolean =>
  !isAbsent(member) &&
  members.some(({ api }) => {
    if (api?.state !== "serving" || api.leaderId === undefined || member.id === undefined) return false;
    return api.leaderId === member.id || api.connectedTo?.includes(member.id) === true;
  });

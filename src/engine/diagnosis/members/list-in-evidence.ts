/** The sources of the member list that the evidence has, and the choice among them. Pure. */
import { initialMembers } from "../../../cluster-file/flags/initial-cluster.ts";
import type { MemberEntry, MemberList } from "../../../cluster-file/member-list.ts";
import { chooseMemberList, namesEveryMember } from "../../members/choose-list.ts";
import type { ClusterEvidence, MemberEvidence } from "../evidence/cluster-evidence.ts";
import { listsInLogs } from "./list-in-logs.ts";

/** Nearly every judge asks for the list, and evidence never changes. */
export function oncePerEvidence<T>(derive: (evidence: ClusterEvidence) => T): (evidence: ClusterEvidence) => T {
  const known = new WeakMap<ClusterEvidence, { readonly value: T }>();
  return (evidence) => {
    const derived = known.get(evidence) ?? { value: derive(evidence) };
    known.set(evidence, derived);
    return derived.value;
  };
}

export const listsIn: (evidence: ClusterEvidence) => readonly MemberList[] = oncePerEvidence((evidence) => {
  const inLogs = listsInLogs(evidence.members);
  return [
    ...answered(evidence),
    ...evidence.members.flatMap(inFiles),
    ...(evidence.memberList === undefined ? [] : [evidence.memberList]),
    ...inClusterFile(evidence, inLogs),
    ...inLogs,
  ];
});

export const memberListIn: (evidence: ClusterEvidence) => MemberList | undefined = oncePerEvidence((evidence) => {
  const lists = listsIn(evidence);
  // Without the members' hosts, nothing says that a directory or a log is of the cluster at the endpoints.
  const isOnlyAsked = evidence.listed !== undefined && evidence.access.canRepair !== true;
  return isOnlyAsked ? lists[0] : chooseMemberList(lists.filter((list) => !isOfFounder(list, evidence)));
});

/** Its answer has shown that it began anew. Its files alone may not, once a client has written to it. */
const isOfFounder = ({ source, of }: MemberList, { members, memberList }: ClusterEvidence): boolean =>
  source === "data" &&
  memberList !== undefined &&
  members.some(({ name, compared }) => name === of && compared?.hasOwnCluster === true);

/** @returns undefined unless a source names every member */
export function votersIn(evidence: ClusterEvidence): number | undefined {
  const list = memberListIn(evidence);
  if (list === undefined || !namesEveryMember(list)) return undefined;
  return list.members.filter(({ isLearner }) => isLearner !== true).length;
}

/** A source names every member, or those that were read are all that their settings or their StatefulSet name. */
export function areAllKnown(evidence: ClusterEvidence): boolean {
  const { members, statefulSet } = evidence;
  const written = members.flatMap(({ settings }) => initialMembers(settings?.["initial-cluster"]));
  const founders = new Set(written.map(({ name }) => name));
  if (votersIn(evidence) !== undefined) return true;
  if (founders.size < 2) return statefulSet?.replicas === members.length;
  return [...founders].every((name) => members.some((one) => one.name === name));
}

/** The evidence keeps only the list of the member that has applied the most entries. */
function answered({ listed, members }: ClusterEvidence): MemberList[] {
  if (listed === undefined) return [];
  const answers = members.flatMap(({ name, id, clusterId, api }): MemberList[] => {
    if (api?.state !== "serving" || !listed.some((entry) => entry.id === id)) return [];
    const { revision, leaderId, raftTerm: term, appliedIndex: index } = api;
    return [{ source: "answer", of: name, members: listed, clusterId, memberId: id, leaderId, revision, term, index }];
  });
  return answers.length > 0 ? answers : [{ source: "answer", members: listed, index: Number.MAX_SAFE_INTEGER }];
}

function inFiles({ name, clusterId, data }: MemberEvidence): MemberList[] {
  if (data?.files === undefined) return [];
  const { voters, database, wal, commitIndex, hasKeys } = data.files;
  // A WAL that breaks off early has only the first changes of the list.
  if (database === undefined && wal?.end === "damaged") return [];
  const index = Math.max(commitIndex, database?.appliedIndex ?? 0);
  const revision = database?.appliedIndex === index ? database.revision : undefined;
  const isRestored = hasKeys !== false && wal?.beginsWithCluster === false;
  return [
    { source: "data", of: name, members: voters, clusterId, index, term: wal?.lastTerm, revision, hasKeys, isRestored },
  ];
}

function inClusterFile({ access, members }: ClusterEvidence, inLogs: readonly MemberList[]): MemberList[] {
  if (access.kind !== "cluster-file") return [];
  const logged = inLogs.flatMap((list) => list.members);
  const entries = members.map(({ name, id, service }): MemberEntry => {
    const url = service?.peerUrl;
    const entry = logged.find((one) => (id === undefined ? one.peerUrls.includes(url ?? "") : one.id === id));
    return { ...entry, name, id: id ?? entry?.id, peerUrls: url === undefined ? (entry?.peerUrls ?? []) : [url] };
  });
  return [{ source: "cluster-file", members: entries }];
}

/**
 * What the members' answers and files say about each other. A cluster may have these faults while all members serve, so
 * every verdict asks for them, before it loads the rest of the evidence. Pure.
 */
import { specBehind } from "../../../cluster-file/connection.ts";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.ts";
import { identityOnDisk, otherOwner } from "../../observe/data-owner.ts";
import { isFounder, replacedData } from "../../observe/founded-anew.ts";
import { freshest, readListing } from "../../observe/member-list.ts";
import { reachableHost, type Observation } from "../../observe/observation.ts";
import { isLeftBehind, isOldMember, latestRecovery } from "../../observe/recovery-record.ts";
import { restoreFacts } from "../../observe/restore-facts.ts";
import { doRevisionsDiffer } from "../../observe/revisions.ts";
import type { ClusterEvidence } from "./cluster-evidence.ts";
import type { ComparedEvidence } from "./installation-evidence.ts";
import type { Answers } from "./of-observation.ts";

export function unfinishedIn(members: readonly MemberSpec[], observation: Observation): ClusterEvidence["unfinished"] {
  const restore = members.filter((member) => restoreFacts(observation, member).restore !== undefined);
  const undo = restore.filter((member) => restoreFacts(observation, member).restore?.undone === true);
  const recovery = members.filter(({ name }) => {
    const data = reachableHost(observation, name)?.data;
    const record = data?.kind === "member" ? latestRecovery(observation, data.clusterId) : undefined;
    return record !== undefined && record.phase !== "done";
  });
  if (restore.length + recovery.length === 0) return undefined;
  return {
    ...(restore.length > 0 && { restore: restore.map(({ name }) => name) }),
    ...(undo.length > 0 && { undo: undo.map(({ name }) => name) }),
    ...(recovery.length > 0 && { recovery: recovery.map(({ name }) => name) }),
  };
}

export function comparedOf(answers: Answers, name: string): ComparedEvidence {
  const file = specBehind(answers.spec);
  const ofAnswers = comparedAnswers(answers, name);
  if (file === undefined || !file.members.some((member) => member.name === name)) return ofAnswers;
  return { ...ofAnswers, ...comparedData(file, answers.observation, name) };
}

function comparedAnswers({ observation, revisions = [], skipping }: Answers, name: string): ComparedEvidence {
  const endpoint = observation.etcd[name];
  const differing = doRevisionsDiffer(revisions) ? revisions.find((one) => one.name === name) : undefined;
  return {
    twinOf: endpoint?.state === "serving" ? endpoint.twinOf : undefined,
    hasOwnCluster: isFounder(endpoint),
    skipsEntries: skipping?.includes(name),
    differingRevision: differing?.revision.toString(),
  };
}

function comparedData(spec: Spec, observation: Observation, name: string): ComparedEvidence {
  const endpoint = observation.etcd[name];
  const status = endpoint?.state === "serving" ? endpoint.status : undefined;
  const record = latestRecovery(observation, status?.clusterId ?? identityOnDisk(observation, name).clusterId ?? "");
  const isOld = status === undefined ? isOldMember(observation, name, record) : isLeftBehind(observation, status);
  return {
    isFromBeforeRecovery: isOld && (record?.phase ?? "done") === "done",
    replacedData: replacedData(spec, observation, name),
    dataOwner: otherOwner(spec, observation, name, freshest(observation)?.members ?? []),
    isUnlisted: freshest(observation) !== undefined && !readListing(spec, observation).entries.has(name),
  };
}

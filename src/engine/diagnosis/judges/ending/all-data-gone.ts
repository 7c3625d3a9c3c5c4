/** Whether only a backup can bring a cluster back. */
import type { Remedy } from "../../../../base/errors/remedy.js";
import { hasRepairs } from "../../evidence/access.js";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.js";
import { isEmpty } from "../copies.js";
import { eventsOf, eventsOfLastRun, isOngoing } from "../log-events.js";
import { isLed, lacksData } from "../of-observed.js";
import { foundersOf } from "./others.js";
import { isServing } from "./runs.js";
import { hasNothingLeft } from "./salvage.js";

export const recoverOrRestore = (evidence: ClusterEvidence): Remedy =>
  isAllDataGone(evidence) ? { kind: "restore" } : { kind: "recover" };

/** The files or the log of every member show that it has no key. A cluster that has never served has lost nothing. */
export function isAllDataGone(evidence: ClusterEvidence): boolean {
  const { members, access, lastBackup } = evidence;
  const names = members.map(({ name }) => name);
  const founders = members.flatMap(foundersOf);
  const areAllSeen = new Set(founders).size > 1 && founders.every((name) => names.includes(name));
  const hasServed = lastBackup !== undefined || members.some((member) => eventsOf(member, "ready").length > 0);
  const areAllEmpty = members.every((member) => hasNoKey(member) || isBootstrapping(evidence, member));
  return hasRepairs(access) && areAllSeen && hasServed && areAllEmpty;
}

function hasNoKey(member: MemberEvidence): boolean {
  if (isServing(member)) return false;
  return lacksData(member) || hasNothingLeft(member) || (member.data?.files !== undefined && isEmpty(member));
}

/** A running member's files are not read. This one has begun without data, and still waits for its first quorum. */
function isBootstrapping(evidence: ClusterEvidence, member: MemberEvidence): boolean {
  const has = (kind: string): boolean => eventsOfLastRun(member, kind).length > 0;
  if (isLed(member) || !has("began-empty") || has("ready")) return false;
  return eventsOf(member, "began-empty", "publish-failed").some((event) => isOngoing(evidence, member, event));
}

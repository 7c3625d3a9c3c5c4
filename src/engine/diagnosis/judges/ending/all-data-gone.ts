/** Whether only a backup can bring a cluster back. */
import { hasRepairs } from "../../evidence/access.js";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.js";
import { isEmpty } from "../copies.js";
import { eventsOf } from "../log-events.js";
import { lacksData } from "../of-observed.js";
import { foundersOf } from "./others.js";
import { isServing } from "./runs.js";
import { hasNothingLeft } from "./salvage.js";

/** The files of every member were seen, and none has a key. A cluster that has never served has lost nothing. */
export function isAllDataGone({ members, access, lastBackup }: ClusterEvidence): boolean {
  const names = members.map(({ name }) => name);
  const founders = members.flatMap(foundersOf);
  const areAllSeen = new Set(founders).size > 1 && founders.every((name) => names.includes(name));
  const hasServed = lastBackup !== undefined || members.some((member) => eventsOf(member, "ready").length > 0);
  return hasRepairs(access) && areAllSeen && hasServed && members.every(hasNoKey);
}

function hasNoKey(member: MemberEvidence): boolean {
  if (isServing(member)) return false;
  return lacksData(member) || hasNothingLeft(member) || (member.data?.files !== undefined && isEmpty(member));
}

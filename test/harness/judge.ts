/** The outside judge: what must hold after a repair. It asks only etcdctl and the hosts' files, never quorate. */
import { existsSync, readdirSync } from "node:fs";
import { dirname } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { insist, keysOf, memberList, type Keys } from "./etcdctl.ts";
import type { WithEtcdctl, WithFiles } from "./place.ts";

/** What is wrong, in one line; nothing when all is well. */
export type Complaint = string | undefined;

export interface Whole {
  /** All members must have the same one of these. */
  readonly keys: readonly Keys[];
  /** Only the keys with this prefix are compared. */
  readonly prefix?: string;
  /** By default a member must serve at the first request. */
  readonly patienceMs?: number;
}

export const differingNames = (one: Keys, other: Keys): string[] =>
  Object.keys({ ...one, ...other }).filter((name) => one[name] !== other[name]);

/**
 * Every member serves, has exactly the keys, and lists the members as its only voters; and no alarm is raised. It only
 * reads, since a write to a cluster that is not whole could fork its data.
 */
export async function judgeWhole(place: WithEtcdctl, { keys, prefix, patienceMs = 0 }: Whole): Promise<Complaint> {
  const { members } = place;
  const reads = await Promise.allSettled(members.map((member) => keysOf(place, member, patienceMs, prefix)));
  const copies = reads.map((read) => (read.status === "fulfilled" ? read.value : undefined));
  const down = members.filter((_, index) => copies[index] === undefined);
  if (down.length > 0) return `not serving: ${down.join(", ")}`;
  const wanted = keys.find((accepted) => isDeepStrictEqual(accepted, copies[0])) ?? keys[0] ?? {};
  for (const [index, member] of members.entries()) {
    const wrong = differingNames(wanted, copies[index] ?? {});
    if (wrong.length > 0) return `${member} differs in ${wrong.length} keys, such as ${wrong.slice(0, 3).join(", ")}`;
    const complaint = await judgeList(place, member);
    if (complaint !== undefined) return complaint;
  }
  const alarms = (await insist(place, members[0] ?? "", ["alarm", "list"])).trim();
  return alarms === "" ? undefined : `an alarm is raised: ${alarms}`;
}

/** A dead voter that stays in the list counts against the quorum, so it must be gone too. */
async function judgeList(place: WithEtcdctl, member: string): Promise<Complaint> {
  const entries = await memberList(place, member);
  const listed = entries.map(({ name, peerUrl, isLearner }) => `${name || peerUrl}${isLearner ? " (learner)" : ""}`);
  return isDeepStrictEqual(listed, place.members) ? undefined : `${member} lists ${listed.join(", ")}`;
}

/** The names of the data that a repair has set aside, in the member's data directory or beside it. */
export function setAsideOf(place: WithFiles, member: string): string[] {
  const data = place.dataOf(member);
  const names = [data, dirname(data)].filter(existsSync).flatMap((folder) => readdirSync(folder));
  return names.filter((name) => name.includes(".aside-"));
}

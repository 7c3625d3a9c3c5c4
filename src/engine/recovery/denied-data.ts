/** The case of members in containers whose data belongs to another user, as after a copy by root. */
import { namesText } from "../../base/errors/advice.ts";
import { siteOfCluster } from "../../platforms/of-cluster.ts";
import { userIdOf } from "../../platforms/plain/owner.ts";
import { reachableHost } from "../observe/observation.ts";
import type { Diagnosis } from "./diagnosis.ts";
import type { Situation } from "./situation.ts";

/** It comes before all other cases, since such data cannot be surveyed. */
export function deniedData(situation: Situation): Diagnosis | undefined {
  const users: Record<string, string> = {};
  for (const member of siteOfCluster(situation.spec).members) {
    const user = userIdOf(member);
    if (user !== undefined && isDenied(situation, member.name)) users[member.name] = user;
  }
  const members = Object.keys(users);
  if (members.length === 0) return undefined;
  const summary = `Another user owns the data of ${namesText(members)}. It is given to the user that runs etcd.`;
  return { case: "data-denied", summary, members, users };
}

/** An empty directory of root's may be a wrong mount, on which etcd must not bootstrap. */
function isDenied({ observation, facts }: Situation, name: string): boolean {
  const { dataDenied, serving } = facts.members[name] ?? {};
  const host = reachableHost(observation, name);
  if (host === undefined || dataDenied !== true) return false;
  // A process that has lasted has its files open, and may vote although quorate cannot ask it.
  const mayServe = serving === "yes" || (host.service.state === "running" && host.service.restarts === 0);
  return !mayServe && (host.data.kind === "denied" || host.data.kind === "member");
}

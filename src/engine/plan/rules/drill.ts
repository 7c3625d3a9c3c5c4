import type { MemberSpec } from "../../../cluster-file/spec.js";
import { factsAbout, type Facts } from "../../observe/facts.js";
import type { PlanRequest, Rule } from "../request.js";
import { leads } from "./reliable-members.js";

export const roleFor = ({ fault }: PlanRequest): "leader" | "follower" =>
  fault === "kill-follower" ? "follower" : "leader";

/** The followers, from the one after the leader in the cluster file on, so that drills reach every member. */
function followersOf({ spec: { members } }: PlanRequest, now: Facts): MemberSpec[] {
  const at = members.findIndex(({ name }) => leads(now, name));
  return at < 0 ? [] : [...members.slice(at + 1), ...members.slice(0, at)];
}

/** The member that gets the fault; undefined when no member of the cluster file has the role for it. */
export function victimOf(request: PlanRequest, now: Facts): MemberSpec | undefined {
  const followers = followersOf(request, now);
  const leaders = request.spec.members.filter(({ name }) => leads(now, name));
  return (roleFor(request) === "leader" ? leaders : followers).find(
    ({ name }) => request.only?.includes(name) !== false,
  );
}

/** One fault, once. The hazards of the goal ensure that all members are healthy voters. */
export const inflictFault: Rule = (request, now) => {
  const victim = victimOf(request, now);
  if (now.found?.drilled !== undefined || victim === undefined) return undefined;
  const { name: member, unit } = victim;
  if (request.fault === "transfer-leadership") {
    const [heir] = followersOf(request, now);
    if (heir === undefined) return undefined;
    const toPeerUrl = factsAbout(now, heir).listedPeerUrl;
    const steps = [{ kind: "move-leader", member, to: heir.name, toPeerUrl, drill: true }] as const;
    return { title: `transfer leadership from ${member} under load`, steps };
  }
  const { config, version } = factsAbout(now, victim);
  const role = roleFor(request);
  const steps = [{ kind: "kill-member", member, unit, config, version, role }] as const;
  return { title: `kill the ${role} ${member} under load`, steps };
};

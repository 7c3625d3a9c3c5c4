/**
 * A host that answers and cannot be written must not stop the cure. The rules get the facts of a host that is off, for
 * which they have a way already. It is still observed and compared, and its member is stopped where that is due.
 */
import { byHand, quorate } from "../../base/errors/advice.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import { factsAbout, withMember, type Facts } from "../observe/facts.ts";
import { unknownHost } from "../observe/host-facts.ts";
import type { HazardContext } from "./hazards.ts";
import type { Plan, Problem } from "./plan.ts";
import { dirname } from "node:path";
import type { Reachable } from "../../adapters/host/host.ts";
import { supervisorOf } from "../../adapters/host/places/supervisors.ts";
import { memberNamed, type MemberSpec } from "../../cluster-file/spec.ts";
import { reachableHost } from "../observe/observation.ts";

export function leavingAlone({ spec, observation }: HazardContext, facts: Facts, name: string): Facts {
  const seen = factsAbout(facts, { name });
  // A member that does not serve may crash-loop on such a disk, so a process is no sign of life.
  const process = seen.process === "stopped" ? "stopped" : "unknown";
  // To disable a unit takes no room, so only a read-only disk prevents it.
  const enabled = canDisable(memberNamed(spec, name), reachableHost(observation, name)) ? seen.enabled : "unknown";
  return withMember(facts, name, { ...unknownHost, reachable: "no", process, enabled, isLeftAlone: true });
}

const canDisable = ({ paths }: MemberSpec, host: Reachable | undefined): boolean =>
  host?.lockFailure !== "read-only" &&
  [dirname(paths.unit), paths.state].every((path) => host?.disks[path]?.readOnly === false);

export const leftAloneIn = ({ before }: Plan): string[] =>
  Object.keys(before.members).filter((name) => before.members[name]?.isLeftAlone === true);

/** @param lack the refusal of a step on that host @returns what the plan says of the host, which it now leaves alone */
export function leftAloneProblems(context: HazardContext, lack: Problem): Problem[] {
  const { goal, request } = context;
  const replacesData = goal === "restored" || request.diagnosis?.record !== undefined;
  return [leftAloneProblem(context, lack), ...(replacesData ? oldMemberWarning(context, lack.member ?? "") : [])];
}

function leftAloneProblem({ spec, facts, request, goal }: HazardContext, lack: Problem): Problem {
  const { member: name = "", code } = lack;
  if (goal === "member-stopped") {
    const next = "nothing is needed: the other hosts record that the member is stopped on purpose";
    return { code, member: name, message: `${lack.message}, so that host gets no record`, severity: "warn", next };
  }
  if (facts.members[name]?.membership === "desired" || goal === "absent")
    return { ...lack, message: `${lack.message}, so this run goes on without ${name}`, severity: "degraded" };
  const message = `${lack.message}, so the unit, the keys and the data of ${name} stay on its host`;
  // After a restore, these files are those of another cluster, which no later plan touches.
  const remedy =
    request.remove.includes(name) || goal === "restored"
      ? byHand`remove these files by hand when the host's disk is writable again`
      : byHand`run ${quorate("up")} when the host's disk is writable again; if it never will be, ${quorate("up", "--remove", name)} makes quorate forget the host`;
  return { code, member: name, message, severity: "warn", limits: true, ...adviceFor(spec, remedy) };
}

/** The new cluster cannot reject a member that never asks it, and enough old members serve as a cluster of their own. */
function oldMemberWarning({ spec, observation, facts }: HazardContext, name: string): Problem[] {
  const member = memberNamed(spec, name);
  if (facts.members[name]?.enabled !== "yes" || canDisable(member, reachableHost(observation, name))) return [];
  const message = `the unit of ${name} stays enabled, so after a reboot it would answer clients with the old data`;
  const disable = supervisorOf(spec).advice.keepStopped(member);
  const next = `keep that host off the network until \`${disable}\` has run there`;
  return [{ code: "E_OLD_MEMBER", member: name, message, severity: "warn", next }];
}

/**
 * A host that answers and cannot be written must not stop the cure. The rules get the facts of a host that is off, for
 * which they have a way already. It is still observed and compared, and its process is stopped where that is due.
 */
import { byHand, quorate } from "../../base/errors/advice.js";
import { adviceFor } from "../../platforms/of-cluster.js";
import { factsAbout, withMember, type Facts } from "../observe/facts.js";
import { unknownHost } from "../observe/host-facts.js";
import type { HazardContext } from "./hazards.js";
import type { Plan, Problem } from "./plan.js";

export function leavingAlone(facts: Facts, name: string): Facts {
  // A member that does not serve may crash-loop on such a disk, so a process is no sign of life.
  const process = factsAbout(facts, { name }).process === "stopped" ? "stopped" : "unknown";
  return withMember(facts, name, { ...unknownHost, reachable: "no", process, isLeftAlone: true });
}

export const leftAloneIn = ({ before }: Plan): string[] =>
  Object.keys(before.members).filter((name) => before.members[name]?.isLeftAlone === true);

/** @param lack the refusal of a step on that host @returns what the plan says of the host, which it now leaves alone */
export function leftAloneProblem({ spec, facts, request, goal }: HazardContext, lack: Problem): Problem {
  const { member: name = "", code } = lack;
  if (goal === "member-stopped") {
    const next = "the records on the other hosts are enough";
    return { code, member: name, message: `${lack.message}, so that host gets no record`, severity: "warn", next };
  }
  if (facts.members[name]?.membership === "desired" || goal === "absent")
    return { ...lack, message: `${lack.message}, so this run goes on without ${name}`, severity: "degraded" };
  const message = `${lack.message}, so the unit, the keys and the data of ${name} stay on its host`;
  const remedy = request.remove.includes(name)
    ? byHand`before that host runs again, disable the unit there and remove these files`
    : byHand`run ${quorate("up")} when the host can be written again; if it never will be, ${quorate("up", "--remove", name)} forgets it`;
  return { code, member: name, message, severity: "warn", limits: true, ...adviceFor(spec, remedy) };
}

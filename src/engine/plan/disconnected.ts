/** Members that serve without being connected with the others: no member may be restarted then. */
import { brokenLinks } from "../observe/connections.ts";
import type { Observation } from "../observe/observation.ts";
import type { Plan, Problem } from "./plan.ts";

/** Problems to add to a plan that is refused or has stages. For any other plan, the conformance check reports them. */
export function disconnectedMembers(
  observation: Observation,
  { goal, before, after, problems, stages }: Plan,
): Problem[] {
  if (goal !== "running" || (stages.length === 0 && !problems.some((problem) => problem.severity === "refuse")))
    return [];
  const severity = problems.some((problem) => problem.severity === "refuse") ? "refuse" : "degraded";
  return Object.entries(before.members).flatMap(([name, { membership }]): Problem[] => {
    const endpoint = observation.etcd[name];
    if (endpoint?.state !== "serving") return [];
    // Former and unexpected members need not be connected.
    if (membership !== "desired") return [];
    // The plan restarts this member, and waits until it is connected.
    if (after.members[name]?.connected === "yes") return [];
    const pairs = brokenLinks(observation.etcd, endpoint.status.memberId);
    const message = `${name} serves, and is not known to be connected with the other members in both directions: ${pairs.join("; ")}`;
    return [{ code: "E_NOT_CONNECTED", member: name, message, severity, passing: true }];
  });
}

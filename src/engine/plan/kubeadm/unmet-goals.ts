/** What a finished plan does not reach in a cluster of kubeadm. */
import { factsAbout } from "../../observe/facts.js";
import { formatQuorum, quorum } from "../../observe/quorum.js";
import type { GoalKind } from "../goals/goal.js";
import type { Problem } from "../plan.js";
import { mayBeRemoved } from "../rules/remove-members.js";
import { hasManifest } from "./members.js";

export const unmetGoals: NonNullable<GoalKind["unmetGoals"]> = (request, after, begun) => {
  const severity = begun ? "degraded" : "refuse";
  const staying = Object.entries(after.members)
    .filter(([name, member]) => request.remove.includes(name) || mayBeRemoved(request, name, member))
    .filter(([, { listedPeerUrl }]) => listedPeerUrl !== "")
    .map(([name]): Problem => {
      const message = `${name} cannot be removed yet: ${formatQuorum(quorum(after))}`;
      return { code: "E_NOT_LEFT", member: name, message, severity, next: "run `quorate recover`" };
    });
  const outside = request.spec.members.flatMap((member): Problem[] => {
    const { listed, learner } = factsAbout(after, member);
    const { name } = member;
    if (listed !== "absent" && !learner) return [];
    const problem = { code: "E_NOT_JOINED", member: name, message: `${name} is no voter of the cluster` } as const;
    if (hasManifest(after, member) && !request.remove.includes(name))
      return [{ ...problem, severity, next: "run `quorate recover`" }];
    const next = "run `kubeadm join --control-plane` on its node, or take it out of the cluster file";
    return [{ ...problem, severity: request.remove.includes(name) ? "warn" : "degraded", limits: true, next }];
  });
  return [...staying, ...outside];
};

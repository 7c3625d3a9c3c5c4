/** What a finished plan does not reach for members that their owner runs. */
import { byHand, quorate } from "../../../base/errors/advice.ts";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { factsAbout } from "../../observe/facts.ts";
import { formatQuorum, reliableQuorum } from "../../observe/quorum.ts";
import type { GoalKind } from "../goals/goal.ts";
import type { Problem } from "../plan.ts";
import { mayBeRemoved } from "../rules/remove-members.ts";
import { hasDefinition } from "./members.ts";

const toJoin = (member: string): Problem => ({
  code: "E_NOT_JOINED",
  member,
  message: `${member} is no member of the cluster`,
  severity: "degraded",
  limits: true,
  next: "run `kubeadm join --control-plane` on its node, or take it out of the cluster file",
});

/** For a recovery: nodes without a manifest, which quorate cannot bring back. */
export const resetNodes: NonNullable<GoalKind["unmetGoals"]> = ({ spec }, after) =>
  spec.members.flatMap((member): Problem[] => {
    const { unit, listed } = factsAbout(after, member);
    if (unit !== "absent" || listed === "unknown") return [];
    return [listed === "absent" ? toJoin(member.name) : staleMember(spec, member)];
  });

export const staleMember = (spec: Spec, { name, paths }: MemberSpec): Problem => ({
  code: "E_STALE_MEMBER",
  member: name,
  message: `etcd lists ${name}, and its node has no ${paths.unit}, as after \`kubeadm reset\``,
  severity: "degraded",
  ...adviceFor(
    spec,
    byHand`put the manifest back if it was moved; or run ${quorate("up", "--remove", name)}, so that \`kubeadm join\` works again`,
  ),
});

export const unmetGoals: NonNullable<GoalKind["unmetGoals"]> = (request, after, begun) => {
  const severity = begun ? "degraded" : "refuse";
  const staying = Object.entries(after.members)
    .filter(([name, member]) => request.remove.includes(name) || mayBeRemoved(request, name, member))
    .filter(([, { listedPeerUrl }]) => listedPeerUrl !== "")
    .map(([name]): Problem => {
      const message = `${name} cannot be removed yet: ${formatQuorum(reliableQuorum(after))}`;
      return {
        code: "E_NOT_LEFT",
        member: name,
        message,
        severity,
        ...adviceFor(request.spec, byHand`run ${quorate("recover")}`),
      };
    });
  const outside = request.spec.members.flatMap((member): Problem[] => {
    const { listed, learner } = factsAbout(after, member);
    const { name } = member;
    if (listed !== "absent" && !learner) return [];
    const problem = { code: "E_NOT_JOINED", member: name, message: `${name} is no voter of the cluster` } as const;
    if (hasDefinition(after, member) && !request.remove.includes(name))
      return [{ ...problem, severity, ...adviceFor(request.spec, byHand`run ${quorate("recover")}`) }];
    return [{ ...toJoin(name), ...(request.remove.includes(name) && { severity: "warn" }) }];
  });
  return [...staying, ...outside];
};

import type { ListedMember } from "../../adapters/etcd/cluster.ts";
import { withMember, type Facts } from "../observe/facts.ts";
import { canRemove, formatQuorum, reliableQuorum, without } from "../observe/quorum.ts";
import { callDeadline, changeCluster, entryAt } from "./ask-cluster.ts";
import type { RequestContext, RequestKind, StepBase } from "./step.ts";

/** Remove a member from the cluster. It can never return with this member ID; its process exits. */
export interface RemoveMember extends StepBase<"remove-member"> {
  readonly peerUrl: string;
  /** The ID of a member that the operator has called gone. No other member at its peer URL is removed. */
  readonly goneId?: string;
}

export const removeMember: RequestKind<RemoveMember> = {
  kind: "remove-member",
  risk: "membership",
  sign: () => "-",
  actsOn: "cluster",
  needsNoHost: true,
  guardedBy: ["cluster", "proposals"],
  timeoutMs: 30_000,
  title: (step) => `remove it from the cluster (${step.peerUrl})`,
  final: () => "its member ID, which etcd never uses again",
  guard(step, now) {
    if (step.goneId !== undefined && now.members[step.member]?.serving === "yes")
      return { code: "E_NOT_GONE", message: `${step.member} is not gone: it answers again` };
    if (canRemove(now, step.member) || isOutsideOfQuorum(now, step.member)) return undefined;
    const counted = formatQuorum(reliableQuorum(without(now, step.member)));
    const message = `without ${step.member} there is no quorum: ${counted}`;
    return { code: "E_NO_SPARE", message };
  },
  effect: (step, now) =>
    withMember(now, step.member, {
      listed: "absent",
      added: undefined,
      listedPeerUrl: "",
      learner: false,
      // It goes on leading a cluster of its own.
      ...(now.members[step.member]?.data !== "foreign" && { leader: false }),
      corrupt: undefined,
    }),
  run: (step, context) =>
    changeCluster(
      context,
      async () => (await entryOf(step, context)) === undefined,
      async (leader) => {
        const entry = await entryOf(step, context);
        if (entry !== undefined) await leader.removeMember(entry.id, callDeadline);
      },
    ),
};

/** A read has proven a quorum to which the member gives no vote, so the other voters need not be seen. */
function isOutsideOfQuorum({ quorumProven, members }: Facts, name: string): boolean {
  const { learner, serving, unseen } = members[name] ?? {};
  return quorumProven === true && (learner === true || (serving === "no" && unseen !== true));
}

async function entryOf({ peerUrl, goneId }: RemoveMember, context: RequestContext): Promise<ListedMember | undefined> {
  const entry = await entryAt(context, peerUrl);
  return goneId === undefined || entry?.id === goneId ? entry : undefined;
}

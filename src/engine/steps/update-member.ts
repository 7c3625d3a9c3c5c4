import { withMember } from "../observe/facts.ts";
import { callDeadline, changeCluster, entryAt } from "./ask-cluster.ts";
import type { StepBase, StepKind } from "./step.ts";
import { peerName } from "./needs.ts";

/** Change a member's peer URL in the member list. It keeps its identity and its data. */
export interface UpdateMember extends StepBase<"update-member"> {
  readonly from: string;
  readonly to: string;
}

export const updateMember: StepKind<UpdateMember> = {
  kind: "update-member",
  risk: "membership",
  actsOn: "cluster",
  needs: () => [peerName],
  guardedBy: ["cluster"],
  vacates: ({ from }) => from,
  timeoutMs: 30_000,
  title: (step) => `change its peer URL from ${step.from} to ${step.to}`,
  guard(step, now) {
    // Below 3.5.31 and 3.6.12 an update promotes a learner silently (etcd-io/etcd#21694).
    if (now.members[step.member]?.learner !== true) return undefined;
    return { code: "E_LEARNER_WAITS", message: `${step.member} is still a learner; it can move when it is a voter` };
  },
  effect: (step, now) => withMember(now, step.member, { listedPeerUrl: step.to }),
  run: (step, context) =>
    changeCluster(
      context,
      async () => (await entryAt(context, step.to)) !== undefined,
      async (leader) => {
        const entry = await entryAt(context, step.from);
        if (entry !== undefined) await leader.updateMember(entry.id, step.to, callDeadline);
      },
    ),
};

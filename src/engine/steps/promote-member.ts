import { withMember } from "../observe/facts.ts";
import { isHealthy } from "../observe/quorum.ts";
import { callDeadline, changeCluster, entryAt } from "./ask-cluster.ts";
import { putNotes, titleWithNotes, type WithNotes } from "./put-notes.ts";
import type { StepBase, StepKind } from "./step.ts";

/** Promote a learner to a voter, once it has caught up with the other members. */
export interface PromoteMember extends StepBase<"promote-member">, WithNotes {
  readonly peerUrl: string;
}

export const promoteMember: StepKind<PromoteMember> = {
  kind: "promote-member",
  risk: "membership",
  actsOn: "cluster",
  guardedBy: ["cluster"],
  // The larger the database, the longer a learner takes to catch up.
  timeoutMs: 3_600_000,
  title: (step) => titleWithNotes(step, "promote it to a voter once it has caught up"),
  guard(step, now) {
    const member = now.members[step.member];
    if (member !== undefined && isHealthy(member)) return undefined;
    const what =
      member?.caughtUp === "yes" ? "is not connected with every other member" : "has not caught up with the others";
    return { code: "E_NOT_CAUGHT_UP", message: `${step.member} ${what} yet` };
  },
  // The guard has waited until the member has caught up and is connected.
  effect: (step, now) =>
    withMember(now, step.member, { learner: false, serving: "yes", caughtUp: "yes", connected: "yes" }),
  async run(step, context) {
    if (step.notes !== undefined) await putNotes(step, context);
    await changeCluster(
      context,
      async () => (await entryAt(context, step.peerUrl))?.isLearner === false,
      async (leader) => {
        const entry = await entryAt(context, step.peerUrl);
        if (entry !== undefined) await leader.promoteMember(entry.id, callDeadline);
      },
    );
  },
};

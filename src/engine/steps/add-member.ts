import { invariant } from "../../base/errors/errors.ts";
import { withMember } from "../observe/facts.ts";
import { canAddVoter, quorum } from "../observe/quorum.ts";
import { callDeadline, changeCluster, entryAt, waitUntilListed } from "./ask-cluster.ts";
import type { StepBase, StepKind } from "./step.ts";
import { peerName } from "./needs.ts";

/** Add a member to the cluster as a learner, which does not count for the quorum until it is promoted. */
export interface AddMember extends StepBase<"add-member"> {
  readonly peerUrl: string;
  /** It votes at once. That is for a member whose start script would spoil a learner's entry. */
  readonly asVoter?: true;
  /** It joins a cluster of one, in which that script leaves the entry alone. */
  readonly isSpared?: true;
}

/**
 * A member refuses to add another until its own connections are that old. One that has just joined connects again after
 * its snapshot, so it may still refuse a start script when the leader has accepted quorate.
 */
const healthIntervalMs = 5_000;
/**
 * etcd derives a new member's ID from its peer URLs and the current second. A script that replaces the entry within that
 * second gets the ID that it has just removed, and fails with "member not found".
 */
const sameIdMs = 1_000;

export const addMember: StepKind<AddMember> = {
  kind: "add-member",
  risk: "membership",
  actsOn: "cluster",
  needs: () => [peerName],
  guardedBy: ["cluster"],
  timeoutMs: 30_000,
  title: (step) => `add it to the cluster as a ${step.asVoter === true ? "voter" : "learner"}, at ${step.peerUrl}`,
  guard(step, now) {
    if (now.members[step.member]?.listed !== "absent") return undefined;
    if (quorum(now).spare < 0)
      return { code: "E_NO_QUORUM", message: "the cluster has no quorum, so it cannot add a member" };
    if (step.asVoter === true && !canAddVoter(now))
      return { code: "E_NO_QUORUM", message: "with one more voter, the members that serve would be no quorum" };
    const learner = Object.entries(now.members).find(([, other]) => other.learner);
    if (learner === undefined) return undefined;
    return { code: "E_LEARNER_WAITS", message: `${learner[0]} is still a learner, and etcd allows one at a time` };
  },
  effect(step, now) {
    if (now.members[step.member]?.listed !== "absent") return now;
    return withMember(now, step.member, {
      listed: "unstarted",
      listedPeerUrl: step.peerUrl,
      learner: step.asVoter !== true,
    });
  },
  async run(step, context) {
    const scriptMayAdd = context.spec.startScripts?.[step.member]?.changes.includes("member add") === true;
    if (scriptMayAdd) await context.world.clock.sleep(healthIntervalMs);
    const urls = context.spec.members.find(({ peer }) => peer.url === step.peerUrl)?.peerUrls ?? step.peerUrl;
    await changeCluster(
      context,
      async () => (await entryAt(context, step.peerUrl)) !== undefined,
      (leader) => {
        if (step.asVoter !== true) return leader.addLearner(urls, callDeadline);
        invariant(leader.addVoter !== undefined, "this world cannot add a voter");
        return leader.addVoter(urls, callDeadline);
      },
    );
    await waitUntilListed(context, step.peerUrl);
    if (scriptMayAdd) await context.world.clock.sleep(sameIdMs);
  },
};

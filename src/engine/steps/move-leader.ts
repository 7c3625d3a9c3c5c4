import { withFindings, withMember } from "../observe/facts.ts";
import { isHealthy } from "../observe/quorum.ts";
import { entryAt, leaderOf } from "./ask-cluster.ts";
import type { StepBase, RequestKind } from "./step.ts";

/** Transfer leadership, which clients do not notice. Losing the leader instead would cause an election. */
export interface MoveLeader extends StepBase<"move-leader"> {
  /** The current leader. */
  readonly member: string;
  readonly to: string;
  readonly toPeerUrl: string;
  /** The transfer is the fault of a drill. */
  readonly drill?: true;
}

/** Milliseconds. etcd checks the transfer once per tick, and gives up after an election timeout. */
const deadline = 5_000;

export const moveLeader: RequestKind<MoveLeader> = {
  kind: "move-leader",
  risk: "leadership",
  actsOn: "cluster",
  needsNoHost: true,
  guardedBy: ["cluster"],
  timeoutMs: 30_000,
  title: (step) => `transfer leadership to ${step.to}`,
  others: (step) => [step.to],
  guard(step, now) {
    const to = now.members[step.to];
    if (now.members[step.member]?.leader !== true) return undefined;
    if (to !== undefined && isHealthy(to) && !to.learner) return undefined;
    return { code: "E_NOT_CAUGHT_UP", message: `${step.to} is not ready to lead` };
  },
  effect(step, now) {
    const noted = step.drill === true ? withFindings(now, { drilled: step.member }) : now;
    const resigned = withMember(noted, step.member, { leader: false });
    const led = Object.values(resigned.members).some(({ leader }) => leader);
    return led ? resigned : withMember(resigned, step.to, { leader: true });
  },
  async run(step, context) {
    const [target, { member, id }] = await Promise.all([entryAt(context, step.toPeerUrl), leaderOf(context)]);
    if (target === undefined || target.id === id) return;
    await member.moveLeader(target.id, deadline);
  },
};

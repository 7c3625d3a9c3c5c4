import type { Facts } from "../observe/facts.ts";
import { isVoter } from "../observe/quorum.ts";
import { callDeadline, changeCluster, leaderOf } from "./ask-cluster.ts";
import type { StepBase, StepKind } from "./step.ts";

/** Enable the downgrade in etcd; each member then writes its storage in the format of the older line. */
export interface AllowDowngrade extends StepBase<"allow-downgrade"> {
  /** Any member that serves; the step finds the leader when it runs. */
  readonly member: string;
  /** MAJOR.MINOR. */
  readonly line: string;
  /** All members: each changes its storage format. */
  readonly everyone: readonly string[];
}

export const allowDowngrade: StepKind<AllowDowngrade> = {
  kind: "allow-downgrade",
  risk: "data",
  actsOn: "cluster",
  timeoutMs: 120_000,
  title: (step) =>
    `enable the downgrade to ${step.line}, and wait until every member stores its data in the format of ${step.line}`,
  others: (step) => step.everyone,
  final: () => "data that only the newer version can store",
  effect(step, now): Facts {
    const members = Object.entries(now.members).map(([name, member]) => [
      name,
      step.everyone.includes(name) && isVoter(member) && member.storage !== ""
        ? { ...member, storage: step.line }
        : member,
    ]);
    return { ...now, downgrade: step.line, members: Object.fromEntries(members) as Facts["members"] };
  },
  run: (step, context) =>
    changeCluster(
      context,
      // An interrupted run may have enabled it already; then only the storage format is still to change.
      async () => (await (await leaderOf(context)).member.status(callDeadline)).downgradeTarget === step.line,
      async (leader) => {
        await leader.downgrade("validate", step.line, callDeadline);
        await leader.downgrade("enable", step.line, callDeadline);
      },
    ),
};

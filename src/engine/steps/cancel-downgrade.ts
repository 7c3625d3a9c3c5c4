import { callDeadline, changeCluster, leaderOf } from "./ask-cluster.ts";
import type { StepBase, StepKind } from "./step.ts";

/** Cancel a downgrade that is still enabled but no longer requested; until then no member can be upgraded. */
export interface CancelDowngrade extends StepBase<"cancel-downgrade"> {
  /** Any member that serves; the step finds the leader when it runs. */
  readonly member: string;
  /** Target of the downgrade, MAJOR.MINOR. */
  readonly line: string;
}

export const cancelDowngrade: StepKind<CancelDowngrade> = {
  kind: "cancel-downgrade",
  risk: "none",
  actsOn: "cluster",
  timeoutMs: 60_000,
  title: (step) => `cancel the downgrade to ${step.line}`,
  effect: (step, now) => (now.downgrade === step.line ? { ...now, downgrade: "" } : now),
  run: (_step, context) =>
    changeCluster(
      context,
      // etcd ends a downgrade by itself when the last member runs the older line.
      async () => (await (await leaderOf(context)).member.status(callDeadline)).downgradeTarget === "",
      (leader) => leader.downgrade("cancel", "", callDeadline),
    ),
};

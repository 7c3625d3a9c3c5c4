import { refusalToSpare } from "./spare-guard.ts";
import type { StepBase, StepKind } from "./step.ts";
import { stopMember, type StopMember } from "./stop-member.ts";

/** Stop one member of a cluster that has to go on serving. What stops with it starts with its next start. */
export interface StopSpareMember extends StepBase<"stop-spare-member"> {
  readonly unit: string;
}

/** As in a restart, the member has half a minute for closing its files. */
const plainStop = (step: StopSpareMember): StopMember => ({ ...step, kind: "stop-member", graceSeconds: 30 });

export const stopSpareMember: StepKind<StopSpareMember> = {
  kind: "stop-spare-member",
  risk: "restart",
  actsOn: "host",
  needs: () => [],
  changes: () => ["process"],
  guardedBy: ["cluster", "proposals"],
  process: "stops",
  disturbs: () => ({ kind: "stop" }),
  timeoutMs: 60_000,
  title: () => "stop etcd",
  guard: ({ member }, now) => refusalToSpare(now, member, "is stopped"),
  effect: (step, now) => stopMember.effect(plainStop(step), now),
  run: (step, context) => stopMember.run(plainStop(step), context, undefined),
};

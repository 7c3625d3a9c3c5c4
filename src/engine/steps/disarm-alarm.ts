import type { Facts } from "../observe/facts.ts";
import { isVoter } from "../observe/quorum.ts";
import { callDeadline, failsAs, proposerOf } from "./ask-cluster.ts";
import type { StepBase, Refusal, RequestKind } from "./step.ts";

/** Disarm an alarm of the cluster, for every member that it names. */
export interface DisarmAlarm extends StepBase<"disarm-alarm"> {
  /** Any member that serves; the alarm concerns the whole cluster. */
  readonly member: string;
  readonly alarm: "NOSPACE" | "CORRUPT";
  /** Members whose data was compared and is right, even if the alarm names them. */
  readonly cleared: readonly string[];
}

export const disarmAlarm: RequestKind<DisarmAlarm> = {
  kind: "disarm-alarm",
  risk: "none",
  actsOn: "cluster",
  needsNoHost: true,
  guardedBy: ["cluster"],
  timeoutMs: 15_000,
  title: (step) => `disarm the ${step.alarm} alarm`,
  guard: (step, now) => (step.alarm === "NOSPACE" ? mustHaveRoom(now) : mustBeSound(step, now)),
  effect: (step, now) => ({ ...now, alarms: now.alarms.filter((alarm) => !alarm.startsWith(`${step.alarm} `)) }),
  async run(step, context) {
    const remains = failsAs("E_ALARM", `the ${step.alarm} alarm remains`, step.member);
    const { member } = await proposerOf(context);
    const raised = await member.alarms(callDeadline).catch(remains);
    for (const alarm of raised.filter(({ kind }) => kind === step.alarm))
      await member.disarm(alarm, callDeadline).catch(remains);
  },
};

function mustHaveRoom(now: Facts): Refusal | undefined {
  const full = Object.entries(now.members).find(([, member]) => isVoter(member) && member.belowQuota === "no");
  if (full === undefined) return undefined;
  const message = `the data in use fills the quota of ${full[0]}, even after defragmentation`;
  return { code: "E_FULL", message };
}

function mustBeSound({ cleared }: DisarmAlarm, now: Facts): Refusal | undefined {
  const bad = Object.entries(now.members).find(([name, member]) => member.corrupt === true && !cleared.includes(name));
  if (bad === undefined) return undefined;
  return { code: "E_CORRUPT", message: `${bad[0]} is still a member, with data that differs from the others'` };
}

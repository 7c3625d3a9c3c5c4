/** Checks that maintenance goals are reached, without using the rules that plan for them. */
import type { Facts, MemberFacts } from "../../src/engine/observe/facts.ts";
import type { MemberSpec } from "../../src/cluster-file/spec.ts";
import type { Plan } from "../../src/engine/plan/plan.ts";
import type { PlanRequest } from "../../src/engine/plan/request.ts";
import { noUpkeep } from "../../src/engine/plan/upkeep.ts";
import type { Step } from "../../src/engine/steps/kinds.ts";
import type { WalkedStep } from "./walk.ts";

export const upkeepGoals = [
  "renewed",
  "compacted",
  "defragmented",
  "writable",
  "rebuilt",
  "restarted",
  "member-stopped",
  "drilled",
] as const;

export type UpkeepGoal = (typeof upkeepGoals)[number];

export const isUpkeep = (goal: PlanRequest["goal"]): goal is UpkeepGoal => upkeepGoals.some((one) => one === goal);

/** @returns what is left to do for the goal, if anything */
type Check = (request: PlanRequest, after: Facts) => string | undefined;

const promises: Readonly<Record<UpkeepGoal, Check>> = {
  renewed: ({ spec, only }, { members }) =>
    spec.members.some(({ name }) => only?.includes(name) !== false && members[name]?.trust === "renewal-due")
      ? "certificates are due for renewal"
      : undefined,
  compacted: ({ upkeep = noUpkeep }, after) =>
    isCompacted(upkeep.compactTo, after) ? undefined : "history is not compacted",
  defragmented({ spec, upkeep = noUpkeep }, { members, defragmented = [] }) {
    const isLeft = ({ name }: MemberSpec): boolean =>
      isServing(members[name]) &&
      (members[name]?.fragmented === "yes" || (upkeep.force && !defragmented.includes(name)));
    return spec.members.some(isLeft) ? "a database is fragmented" : undefined;
  },
  writable: (_request, { alarms, members, defragmented = [] }) =>
    alarms.some((alarm) => alarm.startsWith("NOSPACE"))
      ? "writes are rejected"
      : Object.entries(members).some(([name, { belowQuota }]) => belowQuota === "no" && !defragmented.includes(name))
        ? "a database is full"
        : undefined,
  rebuilt({ upkeep = noUpkeep }, { alarms, members }) {
    if (!isServing(members[upkeep.rebuild])) return "the rebuilt member is not a serving voter";
    const voters = Object.entries(members).filter(([, member]) => member.listed !== "absent" && !member.learner);
    const isSound = ([name, { caughtUp }]: (typeof voters)[number]): boolean =>
      caughtUp === "yes" && (name === upkeep.rebuild || upkeep.cleared.includes(name));
    if (members[upkeep.rebuild]?.corrupt === true) return "data differs";
    return alarms.length > 0 && voters.every(isSound) ? "an alarm is left" : undefined;
  },
  drilled: (_request, { found }) => (found?.drilled === undefined ? "no fault was inflicted" : undefined),
  "member-stopped"({ only: [name = ""] = [] }, { members }) {
    if (members[name]?.process !== "stopped") return "the member has not been stopped";
    const reached = Object.values(members).filter((one) => one.membership === "desired" && one.reachable === "yes");
    return reached.every(({ stopsNoted = [] }) => stopsNoted.includes(name)) ? undefined : "a host has no record";
  },
  restarted: ({ spec, only }, { found }) =>
    spec.members.some(({ name }) => only?.includes(name) !== false && found?.restarted?.includes(name) !== true)
      ? "a member has not been restarted"
      : undefined,
};

/** The checks at the end of a run report every member that does not serve or lags, so no plan has to. */
const isServing = (member: MemberFacts | undefined): boolean =>
  member?.listed === "started" && !member.learner && member.serving === "yes";

const isCompacted = (to: string, { compactedTo = "0" }: Facts): boolean => Number(compactedTo) >= Number(to);

export function judgePromise(request: PlanRequest, goal: UpkeepGoal, { before, after, problems }: Plan): string[] {
  const [reason] = problems.filter(({ severity }) => severity !== "warn");
  const short = promises[goal](request, after);
  if (reason === undefined) return short === undefined ? [] : [`does not reach its goal and gives no reason: ${short}`];
  const { rebuild, cleared, condemned } = request.upkeep ?? noUpkeep;
  const isKnown = goal !== "rebuilt" || [...cleared, ...condemned].includes(rebuild);
  const differs = goal !== "rebuilt" && before.alarms.some((alarm) => alarm.startsWith("CORRUPT"));
  const members = Object.values(before.members);
  // A drill also needs a leader, and members that can start again.
  const isReady =
    goal !== "drilled" || (members.some(({ leader }) => leader) && members.every(({ trust }) => trust !== "wrong"));
  const isHealthy = isKnown && isReady && !differs && members.length >= 3 && members.every(isSettled);
  return isHealthy ? [`reports a problem in a healthy cluster: ${reason.code}`] : [];
}

const isSettled = (member: MemberFacts): boolean =>
  member.membership === "desired" && member.reachable === "yes" && isServing(member) && member.caughtUp === "yes";

const kinds: Readonly<Record<Exclude<UpkeepGoal, "rebuilt">, readonly Step["kind"][]>> = {
  renewed: ["renew-trust", "put-list"],
  compacted: ["compact"],
  defragmented: ["move-leader", "defragment-member"],
  writable: ["compact", "move-leader", "defragment-member", "disarm-alarm"],
  drilled: ["move-leader", "kill-member"],
  "member-stopped": ["note-stop", "move-leader", "stop-spare-member"],
  restarted: ["move-leader", "restart-member"],
};

/**
 * Checks that the goal needs every step, that history is not compacted while data differs, and that no alarm is
 * disarmed before its cause is removed.
 */
export function judgeOrder(
  { upkeep = noUpkeep }: PlanRequest,
  goal: UpkeepGoal,
  path: readonly WalkedStep[],
): string[] {
  const found: string[] = [];
  const defragmented = new Set(path[0]?.now.defragmented);
  for (const { step, now } of path) {
    const members = Object.entries(now.members).filter(([, { listed }]) => listed !== "absent");
    const differs = members.some(([name, { corrupt }]) => corrupt === true && !upkeep.cleared.includes(name));
    const fits =
      goal === "rebuilt"
        ? step.kind === "disarm-alarm" || step.member === upkeep.rebuild
        : kinds[goal].includes(step.kind);
    if (!fits) found.push(`${step.kind} of ${step.member} is not needed for this goal`);
    if (step.kind === "compact" && (differs || now.alarms.some((alarm) => alarm.startsWith("CORRUPT"))))
      found.push("history is discarded while data differs");
    if (step.kind === "defragment-member" && (goal !== "writable" || isCompacted(upkeep.compactTo, now)))
      defragmented.add(step.member);
    if (step.kind !== "disarm-alarm") continue;
    if (step.alarm === "CORRUPT" && differs) found.push("an alarm is disarmed while data differs");
    if (
      step.alarm === "NOSPACE" &&
      members.some(([name, { belowQuota }]) => belowQuota === "no" && !defragmented.has(name))
    )
      found.push("an alarm is disarmed while a database is full");
  }
  return found;
}

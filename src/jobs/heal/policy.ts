/** The one decision of healing: act, wait, or leave it to a person. Pure. */
import { byHand, quorate } from "../../base/errors/advice.ts";
import { act, leave, seeDoctor, timeText, wait, type Act, type Decision, type Hold } from "./decision.ts";
import type { Case } from "./case.ts";
import { forMembers } from "./for-members.ts";
import { forUnfinished } from "./for-unfinished.ts";
import { hasFailed, lastedMs, memberIn, type Sight } from "./sight.ts";
import { dayMs, repairsIn, repairsToday, subjectOf } from "./stored.ts";

/** A backup counts as fresh for this long. */
export const freshBackupMs = 3_600_000;
/** An older examination is repeated before an action. */
export const freshExaminationMs = 120_000;
const longestStableMs = 300_000;

/** @returns undefined when there is nothing to decide */
export function decide(known: Case): Decision | undefined {
  if (known.policy.mode === "off") return undefined;
  const sight = known.history.at(-1)?.sight;
  if (sight?.isKnown !== true) return wait("not-observed", "too few members answer here to tell what has failed");
  const wanted = forUnfinished(known, sight) ?? forMembers(known, sight) ?? forRest(known, sight);
  if (wanted === undefined) return undefined;
  const hold = holdOfOthers(known, sight);
  if (hold !== undefined) return hold;
  return wanted.kind === "act" ? (obstacleTo(wanted, known, sight) ?? wanted) : wanted;
}

/** While every member serves. */
function forRest(known: Case, sight: Sight): Decision | undefined {
  const wanted = [forLearner(known), forSpace(known, sight), forReturned(known)].filter((one) => one !== undefined);
  return wanted.find(({ kind }) => kind === "act") ?? wanted[0];
}

/** One that healing has added, and that nobody has taken over, is `forUnfinished`'s. */
function forLearner({ examined }: Case): Decision | undefined {
  if (examined?.repair.kind !== "promote") return undefined;
  return leave(
    "membership",
    examined.repair.finding.what,
    byHand`run ${quorate("doctor", "--fix")}, which promotes it`,
  );
}

function forReturned({ returned: [member], memory }: Case): Decision | undefined {
  if (member === undefined) return undefined;
  const last = memory.actions.findLast((one) => one.member === member);
  if (last?.kind !== "retire" || last.ok !== false) return act({ kind: "retire", member }, "its host has returned");
  return leave(
    "repair-failed",
    `the host of the former member ${member} could not be cleaned up`,
    byHand`run ${quorate("up")}`,
  );
}

function forSpace({ examined }: Case, sight: Sight): Decision | undefined {
  if (sight.alarms.length > 0) return leave("alarm", `the alarm ${sight.alarms.join(", ")} is raised`, seeDoctor);
  if (!sight.isNearQuota) return undefined;
  if (examined === undefined) return wait("examining", "what fills the database is not known yet", "examination");
  const { repair } = examined;
  if (repair.kind === "shrink" && !repair.needsDowntime)
    return act({ kind: "shrink", member: "", repair }, repair.finding.what);
  const { what = "the database is near its quota", next = seeDoctor } = repair.finding ?? {};
  return leave("cause", `${what}; healing has no safe repair for that`, next);
}

/** Somebody else is in charge. */
function holdOfOthers({ paused, duty, running, fileProblem }: Case, { isHeld }: Sight): Hold | undefined {
  if (paused !== undefined) return wait("paused", `healing was paused by ${paused.by}`);
  if (duty === "standby") return wait("standby", "another `quorate serve` is the active one");
  if (running !== undefined) return wait("locked", `a run has not ended: ${running}`);
  if (isHeld) return wait("examining", "the cluster was not observed since the last run or pause");
  if (fileProblem !== undefined) return wait("file-invalid", `the file cannot be used: ${fileProblem}`);
  return undefined;
}

function obstacleTo(wanted: Act, known: Case, sight: Sight): Hold | undefined {
  if (known.duty !== "active") return wait("no-lease", "this `quorate serve` is not known to be the only active one");
  const { kind } = wanted.action;
  const isNewRepair = !wanted.continues && kind !== "retire" && kind !== "remove-learner";
  const setback = known.setback?.reason.id === "no-backup" ? undefined : known.setback;
  const hold = isNewRepair ? (byEarlierActions(wanted, known) ?? setback ?? withoutBackup(known)) : setback;
  return hold ?? unstable(wanted, known, sight) ?? (isNewRepair ? outdated(wanted, known) : undefined);
}

function byEarlierActions({ action }: Act, { policy, memory, now, troubleSince }: Case): Hold | undefined {
  const repairs = repairsIn(memory);
  // A database fills again in the usual course of things, which is no sign of a repair that has not worked.
  const probationMs = action.kind === "shrink" ? 0 : policy.probationMs;
  const earlier = repairs.findLast((one) => one.member === action.member || subjectOf(one) === action.member);
  if (earlier?.endedAt !== undefined && troubleSince < earlier.endedAt + probationMs) {
    const subject = action.member || "the database";
    if (earlier.ok !== true) return leave("repair-failed", `the last repair of ${subject} has failed`, seeDoctor);
    if (action.kind === "shrink") return leave("again", "the database is still near its quota", seeDoctor);
    return leave("again", `${subject} has failed again within ${timeText(probationMs)} of its repair`, seeDoctor);
  }
  if (repairsToday(memory, now) >= policy.mostPerDay) {
    const text = `the limit of ${policy.mostPerDay} within ${timeText(dayMs)} is reached`;
    return leave("limit", text, byHand`run ${quorate("doctor", "--fix")}, and find out why so much fails`);
  }
  const last = repairs.at(-1);
  if (last !== undefined && now < (last.endedAt ?? last.at) + policy.pauseMs)
    return wait("pause", `the last action was less than ${timeText(policy.pauseMs)} ago`);
  return undefined;
}

/** To observe is to do nothing, so that mode takes no backup. */
function withoutBackup({ policy, provenBackupAt, now, setback }: Case): Hold | undefined {
  const ageMs = now - (provenBackupAt ?? -Infinity);
  if (policy.mode === "observe" || Math.abs(ageMs) <= freshBackupMs) return undefined;
  if (setback !== undefined) return setback;
  return wait("backup", "no backup of the last hour has passed a test restore, so one is taken first", "backup");
}

/** The other voters have served under one leader, and have lost no connection among themselves. */
function unstable({ action }: Act, { policy, history, elapsed }: Case, now: Sight): Hold | undefined {
  const subject = subjectOf(action);
  const others = now.members.filter(({ name, seat }) => seat === "voter" && name !== action.member && name !== subject);
  const isAsNow = (sight: Sight): boolean =>
    sight.leader !== undefined &&
    sight.leader === now.leader &&
    others.every((other) => {
      const then = memberIn(sight, other.name);
      const hasSameDrops = then?.drops === undefined || other.drops === undefined || then.drops === other.drops;
      return then?.state === "serves" && !hasFailed(then) && then.id === other.id && hasSameDrops;
    });
  const neededMs = Math.min(policy.graceMs / 2, longestStableMs);
  if (lastedMs(history, elapsed, isAsNow) >= neededMs) return undefined;
  return wait("unstable", `the other members have not been stable for ${timeText(neededMs)} yet`);
}

function outdated({ action }: Act, { examined }: Case): Hold | undefined {
  if (action.kind === "replace" || (examined?.ageMs ?? Infinity) <= freshExaminationMs) return undefined;
  return wait("examining", "the cause is examined once more", "examination");
}

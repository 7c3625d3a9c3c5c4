/** What the policy wants for a rebuild or a replacement of its own that was cut short, or has failed. Pure. */
import { byHand, quorate } from "../../base/errors/advice.ts";
import { act, leave, seeDoctor, timeText, wait, type Decision, type HealAction } from "./decision.ts";
import type { Case } from "./case.ts";
import { hasFailed, lastedMs, type MemberSight, type Sight } from "./sight.ts";
import { repairsIn, subjectOf, type HealingMemory, type StoredAction } from "./stored.ts";

const mostAttempts = 3;

/** The last repair, if it changes the members, has not succeeded, and nobody has taken it over. */
export function unfinishedIn(memory: HealingMemory): StoredAction | undefined {
  const last = repairsIn(memory).at(-1);
  return last === undefined || last.kind === "shrink" || last.ok === true || last.isOvertaken === true
    ? undefined
    : last;
}

/** Its run has not come as far as the removal, so the failure is judged anew. */
export const isUntouched = ({ memberId }: StoredAction, { members }: Sight): boolean =>
  members.some(({ id, seat }) => id === memberId && seat === "voter");

/** Without a cluster file, a learner that has never started is known only by its ID. */
const newMemberOf = (action: StoredAction, { members }: Sight): MemberSight | undefined =>
  members.find(({ name, id, seat }) => name === subjectOf(action) || (seat === "learner" && name === id));

/** Whether its new member is a voter, so that what happens to that one is another failure. */
export const hasJoined = (action: StoredAction, sight: Sight): boolean =>
  !isUntouched(action, sight) && newMemberOf(action, sight)?.seat === "voter";

/** @returns undefined when there is none that has removed its member */
export function forUnfinished(known: Case, sight: Sight): Decision | undefined {
  const action = unfinishedIn(known.memory);
  if (action === undefined || isUntouched(action, sight)) return undefined;
  const name = subjectOf(action);
  const member = newMemberOf(action, sight);
  const isCutShort = action.endedAt === undefined;
  // After the promotion, a run that was cut short has only its records left to write.
  if (member?.seat === "voter" && (!isCutShort || hasFailed(member) || action.attempts >= mostAttempts))
    return undefined;
  const others = sight.members.filter((one) => one !== member && one.name !== action.member);
  if (sight.leader === undefined) return leave("no-quorum", `the quorum was lost before ${name} had joined`, seeDoctor);
  const other = others.find(({ state, seat }) => state !== "serves" || seat !== "voter");
  if (other !== undefined) return leave("several", `${other.name} has failed before ${name} had joined`, seeDoctor);
  const removal = known.memory.actions.at(-1);
  if (removal?.kind === "remove-learner") {
    const next =
      removal.ok === true ? byHand`find the cause with ${quorate("log")}, and then run ${quorate("up")}` : seeDoctor;
    return leave("repair-failed", `${name} could not join the cluster`, next);
  }
  const isStuck = member?.seat === "learner" && member.state !== "serves" && !isCutShort;
  if (action.attempts < mostAttempts && !isStuck) {
    const why = isCutShort ? "its last run was cut short" : "its last run has failed";
    return act(sameAs(action), why, 0, true);
  }
  if (member?.seat !== "learner") return leave("repair-failed", `${name} could not join the cluster`, seeDoctor);
  return forStuckLearner(name, member, known);
}

const sameAs = ({ member, spare }: StoredAction): HealAction =>
  spare === undefined ? { kind: "rebuild", member } : { kind: "replace", member, spare };

function forStuckLearner(name: string, { id = "" }: MemberSight, { history, elapsed, policy }: Case): Decision {
  const isLearner = ({ isHeld, members }: Sight): boolean =>
    !isHeld && members.some((one) => one.id === id && one.seat === "learner");
  const grace = timeText(policy.graceMs);
  if (lastedMs(history, elapsed, isLearner) < policy.graceMs)
    return wait("grace", `the learner ${name} may still join within ${grace}`);
  return act({ kind: "remove-learner", member: name, id }, `it has not joined within ${grace}`);
}

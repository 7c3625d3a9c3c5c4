/** Which members a repair keeps from being started by something else, and from when. Pure. */
import { kindOf, type Step } from "../steps/kinds.ts";
import { isRepair, type Plan } from "./plan.ts";

export interface Hold {
  readonly member: string;
  /** It was found stopped, so the plan has no step that stops it. */
  readonly isStopped: boolean;
}

type Planned = Pick<Plan, "goal" | "before" | "stages">;

export const holdsMembers = ({ goal }: Pick<Plan, "goal">): boolean => isRepair(goal) || goal === "restore-undone";

/**
 * A member is held as late as possible, so that a repair which ends in its preparation leaves nothing behind.
 * @param index of the stage that is about to begin
 */
export function holdsBefore(plan: Planned, index: number): Hold[] {
  if (!holdsMembers(plan)) return [];
  const stopping = membersIn(plan.stages[index]?.steps.filter(stops) ?? []);
  const first = plan.stages.findIndex(({ steps }) => steps.some((step) => stops(step) || replacesData(step)));
  const replaced = index === first ? membersIn(plan.stages.flatMap(({ steps }) => steps.filter(replacesData))) : [];
  const stopped = replaced.filter((name) => plan.before.members[name]?.process === "stopped");
  return [...new Set([...stopping, ...stopped])].map((member) => ({ member, isStopped: !stopping.includes(member) }));
}

/**
 * Whether a held member stays held once the plan is done. A repair starts every member that may run, in this round or
 * a later one, and that start releases it. Any other must stay down, whichever round or job has stopped it. An undo puts
 * the members back as they were, except for those that it disables: a disabled unit starts when another unit wants it.
 */
export function staysHeld(plan: Pick<Plan, "goal" | "stages" | "after">, name: string): boolean {
  if (isRepair(plan.goal)) return plan.after.members[name]?.process !== "up";
  const own = plan.stages.flatMap(({ steps }) => steps).filter(({ member }) => member === name);
  return holdsMembers(plan) && own.findLast((step) => kindOf(step).process !== undefined)?.kind === "disable-member";
}

const membersIn = (steps: readonly Step[]): string[] => steps.map(({ member }) => member);

const stops = (step: Step): boolean => kindOf(step).process === "stops";

const replacesData = (step: Step): boolean =>
  (kindOf(step).risk === "data" && kindOf(step).actsOn === "host") ||
  step.kind === "own-data" ||
  (step.kind === "start-member" && step.joinsByLog === true);

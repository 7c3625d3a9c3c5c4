/** Finds the members of a stage whose steps read the same. Pure. */
import { kindOf, type Step } from "../engine/steps/kinds.ts";

/** The steps of each of some members, in their order. */
export type EqualSteps = ReadonlyMap<string, readonly Step[]>;

/** The paths of local members differ in the directory with the member's name. */
export const forAnyMember = (text: string, member: string): string =>
  text.replaceAll(/(?<=\/members\/)[^\s/]+/g, (name) => (name === member ? "MEMBER" : name));

function wordsOf(step: Step): string {
  const { title, final, removes, sign } = kindOf(step);
  return forAnyMember(
    [step.kind, sign?.(step), title(step), final?.(step), ...(removes?.(step) ?? [])].join("\n"),
    step.member,
  );
}

/** @param joins false: each member stands alone */
export function equalSteps(steps: readonly Step[], joins: boolean): EqualSteps[] {
  const groups = new Map<string, Map<string, Step[]>>();
  for (const member of new Set(steps.map((step) => step.member))) {
    const own = steps.filter((step) => step.member === member);
    const key = joins ? JSON.stringify(own.map(wordsOf)) : member;
    groups.set(key, (groups.get(key) ?? new Map<string, Step[]>()).set(member, own));
  }
  return [...groups.values()];
}

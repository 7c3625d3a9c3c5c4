/** Reads advice as steps, and chooses those that apply. Pure. */
import { commandsIn, wordsOf } from "./commands.ts";

/** A step as `--json` prints it. */
export interface Step {
  readonly text: string;
  /** A command with a blank, such as HOST, is only in the text. */
  readonly commands: readonly (readonly string[])[];
  readonly if?: string | undefined;
  readonly otherwise?: true | undefined;
}

/** A finding, a problem or a failure. */
export interface Advised {
  readonly steps?: readonly Step[] | undefined;
  readonly next?: string | undefined;
}

/** Backticks also enclose paths and fields, so a command in prose is known by its program. */
const programs = ["quorate", "etcdctl", "etcdutl", "systemctl", "sudo"];

/** Such steps only separate a correction from the repetition of the run. */
const onlyRepeat = (steps: readonly Step[]): boolean =>
  steps.length > 1 &&
  steps.some(({ text }) => /\bsame command\b/.test(text)) &&
  steps.every((step) => step.if === undefined && step.commands.length === 0);

/** Advice without steps is prose, in which a sentence may begin with its condition. */
export function stepsOf({ steps, next = "" }: Advised): readonly Step[] {
  if (steps !== undefined && steps.length > 0 && !onlyRepeat(steps)) return steps;
  const sentences = next.split(/(?<=[.;])\s+/).filter(Boolean);
  return sentences.map((sentence) => {
    const [, condition, text = sentence] = /^(?:or,? )?if (.+?)[,:] (.*)$/i.exec(sentence) ?? [];
    const commands = commandsIn(text, programs).map(wordsOf);
    return { text, commands, if: condition, ...(/^otherwise\b/i.test(sentence) && { otherwise: true }) };
  });
}

/** What a user knows of the situation: a pattern for each condition, and whether that is true. */
export type Conditions = readonly (readonly [pattern: RegExp, isTrue: boolean])[];

/** The first pattern that matches decides. Every other condition is false, such as "a disk is not mounted". */
export const holds = (condition: string, known: Conditions): boolean =>
  known.find(([pattern]) => pattern.test(condition))?.[1] ?? false;

/** Nested conditions are joined by "and", and so are the names within one. */
export const partsOf = (condition: string): string[] =>
  condition.split(/ and (?=(?:it|its|they|their|the|that|there|an?|no|you) )/);

/** Of several ways, a user takes the first one that applies. @param taken the last step that was taken */
export function isOtherWay(step: Step, taken: Step | undefined): boolean {
  if (step.otherwise === true) return taken?.if !== undefined && taken.otherwise !== true;
  return step.if === undefined && /^or\b/.test(step.text);
}

export function stepsThatApply(steps: readonly Step[], isTrue: (condition: string) => boolean): Step[] {
  const taken: Step[] = [];
  for (const step of steps)
    if (!isOtherWay(step, taken.at(-1)) && (step.if === undefined || isTrue(step.if))) taken.push(step);
  return taken;
}

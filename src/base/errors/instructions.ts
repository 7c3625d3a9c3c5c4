/** The one place where remedies become words and commands. Pure. */
import { adviceWord } from "./advice.ts";
import type { ByHand, Command, Instructions, Remedy, Repeat, Step } from "./remedy.ts";
import { advisedCommand, type Invocation } from "./advised-command.ts";

/** These have the same words on every platform. */
export type Spoken = ByHand | Repeat;

/** What a place adds to remedies. platforms/instructions.ts makes one of a `Site`. */
export interface Way {
  /** Smaller remedies, which are translated in their turn. */
  translate(remedy: Exclude<Remedy, Spoken>): readonly Remedy[];
  /** The command with the flags that reach the cluster. */
  complete(command: Command): Command;
  applies(remedy: Remedy): boolean;
}

export function inWords(remedies: readonly Remedy[], way: Way): Instructions {
  const clauses = withoutRepeats(remedies.flatMap((remedy) => clausesOf(remedy, way)));
  const steps = clauses.map(({ step }) => step);
  const parts = clauses.map(({ step, joint, isChosen }, index) => {
    const opening = openingOf(step);
    const before = steps[index - 1];
    const opens = opening !== "" && (before === undefined || openingOf(before) !== opening);
    const text = opens ? `${opening}${step.if === undefined ? "" : ","} ${step.text}` : step.text;
    if (before === undefined) return text;
    return `${opens && !isChosen ? "; " : joint}${text}`;
  });
  return { remedies, steps, next: parts.join(""), commands: steps.flatMap(({ commands }) => commands) };
}

/** Such as "if the disk is lost". Steps in a row that have the same one are a branch. */
export const openingOf = (step: Step): string =>
  [...(step.otherwise === true ? ["otherwise"] : []), ...(step.if === undefined ? [] : [`if ${step.if}`])].join(" ");

const repeatText = "run the same command again";

/**
 * For code that does not know the cluster: the words for a cluster file that needs no flag. Remedies that only a
 * platform can translate have no words here.
 */
export const generally = (...remedies: readonly Remedy[]): Instructions =>
  inWords(remedies, {
    translate: (remedy) => (remedy.kind === "by-platform" ? (remedy.usual ?? []) : []),
    complete: (command) => command,
    applies: ({ access }) => access !== "without-file",
  });

/** For a table, or other data that is made without a cluster: the remedy, and its words where no flag is needed. */
export const advised = <R extends Spoken>(remedy: R): { readonly next: string; readonly remedy: R } => ({
  next: generally(remedy).next,
  remedy,
});

interface Clause {
  readonly step: Step;
  /** What joins it to the clause before it. */
  readonly joint: string;
  /** A remedy has asked for this joint. */
  readonly isChosen: boolean;
  readonly isOnce: boolean;
}

/** These put a correction into effect, so they are a part of its clause. */
const isClosing = (remedy: Remedy): boolean =>
  remedy.kind === "repeat" ? remedy.words === undefined : remedy.kind === "start" || remedy.kind === "restart";

const isSpoken = (remedy: Remedy): remedy is Remedy & Spoken => remedy.kind === "by-hand" || remedy.kind === "repeat";

/** What a remedy comes to in a place, before it has words. */
export function partsOf(remedy: Remedy, way: Way): Spoken[] {
  if (!way.applies(remedy)) return [];
  return isSpoken(remedy) ? [remedy] : way.translate(remedy).flatMap((part) => partsOf(part, way));
}

function clausesOf(remedy: Remedy, way: Way): Clause[] {
  if (!way.applies(remedy)) return [];
  const clauses = isSpoken(remedy)
    ? [{ step: stepOf(remedy, way), joint: "; then ", isChosen: false, isOnce: remedy.isOnce === true }]
    : way.translate(remedy).flatMap((part) => clausesOf(part, way));
  return clauses.map((clause, index): Clause => {
    const step = underCondition(clause.step, remedy);
    if (index > 0) return { ...clause, step };
    if (remedy.joint !== undefined) return { ...clause, step, joint: remedy.joint, isChosen: true };
    return { ...clause, step, joint: isClosing(remedy) && !clause.isChosen ? ", and " : clause.joint };
  });
}

const withoutRepeats = (clauses: readonly Clause[]): Clause[] =>
  clauses.filter(({ step, isOnce }, index) => {
    const isSame = ({ step: earlier }: Clause): boolean =>
      earlier.text === step.text && ["", openingOf(step)].includes(openingOf(earlier));
    return !isOnce || !clauses.slice(0, index).some(isSame);
  });

function underCondition(step: Step, remedy: Remedy): Step {
  const conditions = [remedy.if, step.if].filter((condition) => condition !== undefined);
  return {
    ...step,
    ...(conditions.length > 0 && { if: conditions.join(" and ") }),
    ...(remedy.otherwise === true && { otherwise: true }),
  };
}

function stepOf({ words = [repeatText] }: Spoken, way: Way): Step {
  const whole = words.map((word) => (typeof word === "string" ? word : way.complete(word)));
  return {
    text: whole.map((word) => (typeof word === "string" ? word : commandText(word))).join(""),
    commands: whole.flatMap((word) => (typeof word === "string" || word.hasBlank === true ? [] : [word.argv])),
  };
}

/** A command in a sentence that is no remedy. */
export const quorateText = (present: Invocation, ...args: readonly string[]): string =>
  commandText({ argv: advisedCommand(present, args) });

/** A backtick, a control character or a mark of direction in outside text would end the command, or hide a part. */
export function commandText({ argv }: Command): string {
  const words = argv.map((word) => adviceWord(word.replaceAll(/[`\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, "?")));
  return `\`${words.join(" ")}\``;
}

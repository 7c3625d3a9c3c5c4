/** Follows printed advice word for word, as a user who has no ideas of their own. It shares no code with quorate. */
import { commandOf, flagsOfRepetition, withoutSudo } from "./commands.ts";
import { consenting, type Printed } from "./consent.ts";
import { isOtherWay, type Step } from "./steps.ts";

/** What a test's user can do and knows. */
export interface User {
  quorate(args: readonly string[]): Promise<Printed>;
  /** Runs a command of another program. @param host the member that the step names as its place, if it names one */
  shell(host: string | undefined, command: string): Promise<Printed>;
  /** Each condition is asked once, when the first step with it has its turn. By default, none is true. */
  holds?(condition: string): boolean | Promise<boolean>;
  /** Takes a step that has no command. @returns false for one that the user does not know, as by default */
  byHand?(text: string): boolean | Promise<boolean>;
  /** @param printed the output of the commands so far @returns the step's commands, if it has a blank that is known */
  fillBlanks?(text: string, printed: string): Step["commands"] | undefined;
  /** Whether the user types the cluster's name when this command of quorate asks for it. By default they do. */
  givesName?(args: readonly string[]): boolean;
}

export interface Followed {
  /** The steps that were done. */
  readonly done: readonly string[];
  /** The step that the user does not know, or whose command has failed. */
  readonly stuckAt?: string;
  /** The output of that command. */
  readonly error?: string;
}

/** @param refused the arguments of the command that has given the advice, for a step that says to repeat it */
export async function followSteps(steps: readonly Step[], user: User, refused?: readonly string[]): Promise<Followed> {
  const taken: Step[] = [];
  const done = (): string[] => taken.map(({ text }) => text);
  const truths = new Map<string, boolean>();
  let printed = "";
  for (const step of steps) {
    const { text, if: condition } = step;
    if (isOtherWay(step, taken.at(-1))) continue;
    if (condition !== undefined && !truths.has(condition))
      truths.set(condition, (await user.holds?.(condition)) ?? false);
    if (condition !== undefined && truths.get(condition) !== true) continue;
    const commands = user.fillBlanks?.(text, printed) ?? repetitionIn(text, refused) ?? step.commands;
    if (commands.length === 0 && (await user.byHand?.(text)) !== true) return { done: done(), stuckAt: text };
    for (const words of commands) {
      const { code, stdout, stderr } = await run(words, /\bon the host of ([\w.-]*\w)/.exec(text)?.[1], user);
      if (code !== 0) return { done: done(), stuckAt: text, error: `${stdout}${stderr}` };
      printed += stdout;
    }
    taken.push(step);
  }
  return { done: done() };
}

function repetitionIn(text: string, refused: readonly string[] | undefined): Step["commands"] | undefined {
  const flags = flagsOfRepetition(text);
  return flags && refused && [["quorate", ...refused, ...flags]];
}

/** The tests' users have root, or need none. */
function run(advised: readonly string[], host: string | undefined, user: User): Promise<Printed> {
  const words = withoutSudo(advised);
  if (words[0] !== "quorate") return user.shell(host, commandOf(words));
  const args = words.slice(1);
  return consenting((given) => user.quorate(given), args, { givesName: user.givesName?.(args) ?? true });
}

/** Finds the verb and the subcommand among the words of a command line, before commander parses them. */
import type { Command, Option } from "commander";
import { verbForEtcdctl } from "./etcdctl.ts";

/** The option that this word names, if its value is the next word. */
export const valuedOption = (word: string | undefined, commands: readonly Command[]): Option | undefined =>
  commands
    .flatMap(({ options }) => options)
    .find(({ short, long, required }) => required && word !== undefined && (word === short || word === long));

/** The positions of the words that are neither options of these commands nor their values. */
export function operandPositions(words: readonly string[], commands: readonly Command[]): number[] {
  const positions: number[] = [];
  let optionsEnded = false;
  for (let at = 0; at < words.length; at += 1) {
    const word = words[at] ?? "";
    if (optionsEnded || !/^-./.test(word)) positions.push(at);
    else if (word === "--") optionsEnded = true;
    else if (valuedOption(word, commands) !== undefined) at += 1;
  }
  return positions;
}

export const asksForHelp = (words: readonly string[]): boolean => words.includes("--help") || words.includes("-h");

export interface Arranged {
  /** The subcommand, or the verb if none was recognized. */
  readonly command: Command;
  /** The words after the verb, beginning with that subcommand. */
  readonly words: readonly string[];
}

/**
 * commander wants a subcommand before its options, but `backup --vault URL ls` is valid too.
 * @param words the words after the verb
 * @param byDefault the subcommand that is meant when none is named
 */
export function subcommandFirst(verb: Command, words: readonly string[], byDefault: string | undefined): Arranged {
  const subcommandNamed = (name: string | undefined): Command | undefined =>
    verb.commands.find((one) => one.name() === name);
  const [first = words.length] = operandPositions(words, [
    ...(verb.parent === null ? [] : [verb.parent]),
    ...verb.commands,
  ]);
  // An option may be a switch in one subcommand and take a value in others, as in `backup --user schedule`.
  const afterSwitch = words
    .slice(0, first)
    .findIndex((word, index) =>
      subcommandNamed(word)?.options.some((own) => own.long === words[index - 1] && own.isBoolean()),
    );
  const at = afterSwitch === -1 ? first : afterSwitch;
  const named = subcommandNamed(words[at]);
  if (named !== undefined) return { command: named, words: [named.name(), ...words.toSpliced(at, 1)] };
  const usual = subcommandNamed(byDefault);
  // A first word that is no subcommand is left to commander, which suggests a similar one.
  if (usual === undefined || (at === 0 && words.length > 0) || asksForHelp(words)) return { command: verb, words };
  return { command: usual, words: [usual.name(), ...words] };
}

/** Accept commands of other tools. `help VERB` becomes `VERB --help`, for which the verb declares its options. */
export function withoutHabits(argv: readonly string[], isVerb: (word: string) => boolean): string[] {
  const [first, second, ...rest] = argv;
  if ((first === "version" || first === "-v") && second === undefined) return ["--version"];
  const ofEtcdctl = verbForEtcdctl(first, second);
  if (ofEtcdctl !== undefined) return [ofEtcdctl, ...rest];
  if (first === "help" && second !== undefined)
    return isVerb(second) || second === "connect" ? [second, ...rest, "--help"] : [second];
  return [...argv];
}

/** Compares how a person reads a command with what the parser has made of it. */
import type { Command, Option } from "commander";

/** The options and arguments that each placeholder can be meant for, by their names in the help. */
const slotsOf: Readonly<Record<string, RegExp>> = {
  BACKUP: /backup|from|source/,
  DIRECTORY: /dir|path|vault|folder/,
  FILE: /file|path/,
  HOST: /host|ssh/,
  KEY: /key|prefix|recipient/,
  MEMBER: /member|name/,
  NAMESPACE: /namespace/,
  PREFIX: /prefix/,
  RUN: /run/,
  URL: /url|endpoints/,
  VERSION: /version/,
};

const isFlag = (word: string): boolean => /^--?[a-zA-Z]/.test(word);

const lineOf = (command: Command | null): Command[] => (command === null ? [] : [...lineOf(command.parent), command]);

/** A reader gives an option one value. Only `--logs` is known to take several, for the shell's patterns. */
function takeValues(option: Option, rest: string[]): string[] {
  const available = rest.some(isFlag) ? rest.findIndex(isFlag) : rest.length;
  if (!option.required && !option.optional) return [];
  return rest.splice(0, option.long === "--logs" ? available : Math.min(1, available));
}

const misfits = (words: readonly string[], slot: string): string[] =>
  words.filter((word) => slotsOf[word]?.test(slot) === false).map((word) => `${word} lands in ${slot}`);

/** @returns each word that has not landed where it is meant */
export function strayWords(words: readonly string[], parsed: Command): string[] {
  const options = lineOf(parsed).flatMap((command) => command.options);
  const strays: string[] = [];
  const operands: string[] = [];
  const rest = words.flatMap((word) => /^(--[a-z-]+)=(.*)$/.exec(word)?.slice(1) ?? word);
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const option = options.findLast(({ long, short }) => word === long || word === short);
    if (option === undefined) operands.push(word);
    else {
      const values = takeValues(option, rest);
      if (option.required && values.length === 0) strays.push(`${word} takes the next flag as its value`);
      strays.push(...misfits(values, option.flags));
    }
  }
  for (const command of lineOf(parsed)) if ([command.name(), command.alias()].includes(operands[0]!)) operands.shift();
  if (operands.join(" ") !== parsed.args.join(" ")) strays.push(`the arguments are "${parsed.args.join(" ")}"`);
  const slots = parsed.registeredArguments;
  for (const [index, word] of parsed.args.entries()) {
    const slot = slots[index] ?? slots.find(({ variadic }) => variadic);
    strays.push(...(slot === undefined ? [`${word} is ignored`] : misfits([word], slot.name())));
  }
  return strays;
}

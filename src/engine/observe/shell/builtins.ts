/** The simple commands whose result follows from their arguments and from what is known of files. Pure. */
import { posix } from "node:path";
import { unknown } from "../flags.ts";
import { holdsTest, type FileAt } from "./conditions.ts";
import { isKnown, outcomeOf, variableIn, withOutput, withVariable, type Outcome, type ShellState } from "./state.ts";

const operandsIn = (args: readonly string[]): string[] => args.filter((word) => !word.startsWith("-"));

/** @returns undefined for every other command */
export function runBuiltin(words: readonly string[], state: ShellState, fileAt: FileAt): Outcome | undefined {
  const [program = "", ...args] = words;
  const [operand = unknown] = operandsIn(args);
  const printing = (text: string): Outcome => ({ ok: withOutput(state, `${text}\n`) });
  const setAll = (value: string): ShellState =>
    operandsIn(args).reduce((before, name) => withVariable(before, name, value), state);
  switch (posix.basename(program)) {
    case ":":
    case "true":
    case "export":
    case "local":
    case "declare":
    case "readonly":
      return { ok: state };
    case "false":
      return { failed: state };
    case "[":
      if (args.at(-1) === "]") return outcomeOf(state, holdsTest(args.slice(0, -1), fileAt));
      // It fails without its bracket, as in `[ A && B ]`.
      return outcomeOf(state, isKnown(args.at(-1) ?? "") ? false : undefined);
    case "test":
      return outcomeOf(state, holdsTest(args, fileAt));
    case "set":
      return { ok: withOptions(state, args) };
    case "shift":
      return { ok: state.args[0] === unknown ? state : { ...state, args: state.args.slice(Number(args[0]) || 1) } };
    case "unset":
      return { ok: setAll("") };
    case "read":
    case "getopts":
      return outcomeOf(setAll(unknown), undefined);
    case "echo":
      return printing(/^-[neE]+$/.test(args[0] ?? "") ? unknown : args.join(" "));
    case "cd":
      return outcomeOf(withVariable(state, "PWD", directoryAfter(state, operand)), undefined);
    case "hostname":
      return printing(hostnameIn(state, args));
    case "dirname":
      return printing(isKnown(operand) ? posix.dirname(operand) : unknown);
    case "cat":
    case "ls": {
      const file = operandsIn(args).length === 1 ? fileAt(operand) : undefined;
      if (file?.kind === "absent") return { failed: state };
      return file && printing(program.endsWith("ls") && file.kind === "file" ? operand + unknown : file.text);
    }
    default:
      return undefined;
  }
}

function directoryAfter(state: ShellState, operand: string): string {
  const path = operand.startsWith("/") ? operand : `${variableIn(state, "PWD") ?? unknown}/${operand}`;
  return isKnown(path) && !operand.startsWith("~") ? posix.resolve(path) : unknown;
}

function hostnameIn(state: ShellState, [option]: readonly string[]): string {
  const name = variableIn(state, "HOSTNAME") ?? unknown;
  if (option === undefined) return name;
  return option === "-s" ? name.replace(/\..*/, "") : unknown;
}

/** @param words those of `set`, or the options of a shell */
export function withOptions(state: ShellState, words: readonly string[]): ShellState {
  const end = words.indexOf("--");
  const options = ` ${(end < 0 ? words : words.slice(0, end)).join(" ")}`;
  const sign = / ([-+])(?:[a-zA-Z]*e|o errexit)/.exec(options)?.[1];
  return {
    ...state,
    args: end < 0 ? state.args : words.slice(end + 1),
    exitsOnError: sign === undefined ? state.exitsOnError : sign === "-",
  };
}

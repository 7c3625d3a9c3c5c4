/** What is known of a shell at one point of a script, whichever branches have led there. Pure. */
import { unknown } from "../flags.ts";

export interface ShellState {
  /** A part of a value that only a real run could show is `unknown`. */
  readonly variables: Readonly<Record<string, string>>;
  readonly args: readonly string[];
  /** The present command substitution has printed this so far. */
  readonly output: string;
  /** `set -e` is in force. */
  readonly exitsOnError: boolean;
  /** One way to this point leads through a command that the caller has declared to fail. */
  readonly isPastFailure: boolean;
}

/** A command leaves one state if it succeeds, and one if it fails. A result that it cannot have is undefined. */
export interface Outcome {
  readonly ok?: ShellState | undefined;
  readonly failed?: ShellState | undefined;
}

export const isKnown = (text: string): boolean => !text.includes(unknown);

/** @param succeeds undefined when both results are possible */
export const outcomeOf = (state: ShellState | undefined, succeeds: boolean | undefined): Outcome => ({
  ok: succeeds === false ? undefined : state,
  failed: succeeds === true ? undefined : state,
});

export const negated = ({ ok, failed }: Outcome): Outcome => ({ ok: failed, failed: ok });

export const either = ({ ok, failed }: Outcome): ShellState | undefined => merged(ok, failed);

export const mapOutcome = ({ ok, failed }: Outcome, change: (state: ShellState) => ShellState): Outcome => ({
  ok: ok && change(ok),
  failed: failed && change(failed),
});

export const anyOf = (...outcomes: readonly Outcome[]): Outcome => ({
  ok: outcomes.map(({ ok }) => ok).reduce(merged, undefined),
  failed: outcomes.map(({ failed }) => failed).reduce(merged, undefined),
});

export const variableIn = ({ variables }: ShellState, name: string): string | undefined =>
  Object.hasOwn(variables, name) ? variables[name] : undefined;

/** A script can double a value in each line. */
const mostCharacters = 32_768;

export const limited = (text: string): string => (text.length > mostCharacters ? unknown : text);

export const withVariable = (state: ShellState, name: string, value: string): ShellState => ({
  ...state,
  variables: { ...state.variables, [name]: limited(value) },
});

export const withOutput = (state: ShellState, text: string): ShellState => ({
  ...state,
  output: limited(state.output + text),
});

export function merged(one: ShellState | undefined, other: ShellState | undefined): ShellState | undefined {
  if (one === undefined || other === undefined || one === other) return one ?? other;
  return {
    variables: one.variables === other.variables ? one.variables : commonVariables(one, other),
    args: commonStart(one.args, other.args),
    output: commonText(one.output, other.output),
    exitsOnError: one.exitsOnError && other.exitsOnError,
    isPastFailure: one.isPastFailure || other.isPastFailure,
  };
}

function commonVariables(one: ShellState, other: ShellState): ShellState["variables"] {
  const names = Object.keys({ ...one.variables, ...other.variables });
  return Object.fromEntries(names.map((name) => [name, commonText(variableIn(one, name), variableIn(other, name))]));
}

/** Scripts collect flags in a variable, and a branch adds to its end. */
const commonText = (one: string = unknown, other: string = unknown): string =>
  one === other ? one : commonStart(one.split(" "), other.split(" ")).join(" ");

function commonStart(one: readonly string[], other: readonly string[]): readonly string[] {
  const longer = one.length > other.length ? one : other;
  const differing = longer.findIndex((_, index) => one[index] !== other[index]);
  return differing < 0 ? one : [...one.slice(0, differing), unknown];
}

/** What the module of a verb exports, and what verbs share: options, arguments, examples. */
import { InvalidArgumentError, type Command, type Option } from "commander";
import { parseDuration } from "../cluster-file/quantities.ts";
import type { Session } from "./session.ts";
import type { RevertOptions } from "../jobs/run/applied/compare-file.ts";

export interface Verb {
  /** It may run beside a cluster file, so its advice must name flags and not the settings of that file. */
  readonly readsNoClusterFile?: true;
  /** Arguments, options and examples. Called right before the verb is parsed, so that no other verb is loaded. */
  declare(command: Command): void;
  /** @returns the exit code */
  run(session: Session, args: readonly string[], options: Readonly<Record<string, unknown>>): Promise<number>;
}

export interface Subcommand extends Verb {
  readonly summary: string;
}

/** A verb with subcommands, each with its own options and help. */
export interface VerbGroup {
  /** Examples and notes for the verb's own help. */
  declare(command: Command): void;
  readonly subcommands: Readonly<Record<string, Subcommand>>;
  /** The subcommand that is meant when none is named. */
  readonly byDefault?: string;
}

/** The `run` of a module that is loaded when it is called. */
export const loading =
  (load: () => Promise<Pick<Verb, "run">>): Verb["run"] =>
  async (session, args, options) =>
    (await load()).run(session, args, options);

/** Columns of help, also on a wider terminal. */
export const helpWidth = 80;

/** Print examples of calling the verb above its options: with the reasons beside them, or above if they do not fit. */
export function examples(command: Command, calls: readonly (readonly [call: string, why: string])[]): void {
  const width = Math.max(...calls.map(([call]) => call.length));
  const beside = calls.map(([call, why]) => `  $ ${call.padEnd(width)}   ${why}`.trimEnd());
  const above = calls.flatMap(([call, why]) => [...(why === "" ? [] : [`  # ${why}`]), `  $ ${call}`]);
  const lines = beside.every((line) => line.length <= helpWidth) ? beside : above;
  command.description(`${command.description()}\n\nExamples:\n${lines.join("\n")}`);
}

/** List the options that `declare` adds under this heading of the help. Headings appear in the order of first use. */
export function underHeading(command: Command, heading: string, declare: (command: Command) => unknown): Command {
  const before = command.optionsGroup();
  declare(command.optionsGroup(`${heading}:`));
  return command.optionsGroup(before);
}

/** Only `--help-all` explains what stands under these headings. */
export const headings = {
  passwords: "Passwords",
  backups: "Backup location and keys",
} as const;

const rareOptions = new WeakSet<Option>();

/** `--help` only names these options of the command, which are declared already. */
export function rarely(command: Command, ...flags: readonly string[]): void {
  for (const option of command.options) if (flags.includes(option.long ?? "")) rareOptions.add(option);
}

export const isRare = (option: Option): boolean => rareOptions.has(option);

/** Print paragraphs at the end of the help. */
export function notes(command: Command, ...paragraphs: readonly string[]): void {
  command.addHelpText("after", () => `\n${command.createHelp().boxWrap(paragraphs.join("\n"), helpWidth)}`);
}

/** Options of every verb that changes a cluster. */
export interface ChangeOptions extends RevertOptions {
  readonly yes?: boolean;
  readonly stealLock?: boolean;
}

export const declareChange = (command: Command): Command =>
  command.option("-y, --yes", "do not ask").option("--steal-lock", "abort another run, and take the cluster's lock");

export const declareRevert = (command: Command): Command =>
  command.option("--accept-revert", "use this cluster file although it takes back changes that were applied");

/** Parser of an option that may be given more than once. */
export const collect = (value: string, before: readonly string[] = []): string[] => [...before, value];

/** Parser of an option with a number. commander adds the option's name to the error. */
export const numberOf =
  (expected: string, fits: (value: number) => boolean) =>
  (text: string): number => {
    const value = Number(text);
    if (text.trim() !== "" && fits(value)) return value;
    throw new InvalidArgumentError(`Expected ${expected}.`);
  };

/** Parser of an option with a time: a bare number counts in the option's unit, and `5min` or `2y` is converted to it. */
const timeIn =
  (unitMs: number, expected: string, fits: (value: number) => boolean) =>
  (text: string): number => {
    const milliseconds = parseDuration(text);
    return numberOf(expected, fits)(milliseconds === undefined ? text : String(milliseconds / unitMs));
  };

export const seconds = timeIn(
  1000,
  "a number of seconds or a time such as 30s or 5m, above 0 and at most a day",
  (value) => value > 0 && value <= 86_400,
);

export const days = timeIn(
  86_400_000,
  "a whole number of days above 0, for example 90, 12w or 2y",
  (value) => Number.isInteger(value) && value > 0,
);

/** A revision of etcd, or a number of them: 64 bits. */
export function revision(text: string): bigint {
  if (/^\d{1,18}$/.test(text)) return BigInt(text);
  throw new InvalidArgumentError("Expected a whole number, for example 1000.");
}

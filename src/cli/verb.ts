/** What the module of a verb exports, and what verbs share: options, arguments, examples. */
import { InvalidArgumentError, type Command } from "commander";
import type { Spec } from "../cluster-file/spec.js";
import { QuorateError } from "../base/errors/errors.js";
import type { Session } from "./session.js";

export interface Verb {
  /** Arguments, options and examples. Called right before the verb is parsed, so that no other verb is loaded. */
  declare(command: Command): void;
  /** @returns the exit code */
  run(session: Session, args: readonly string[], options: Readonly<Record<string, unknown>>): Promise<number>;
}

/** Print examples of calling the verb below its options. */
export function examples(command: Command, lines: readonly (readonly [call: string, why: string])[]): void {
  const width = Math.max(...lines.map(([call]) => call.length));
  const text = lines.map(([call, why]) => `  $ ${call.padEnd(width)}   ${why}`.trimEnd()).join("\n");
  command.addHelpText("after", `\nExamples:\n${text}`);
}

/** Options of every verb that changes a cluster. */
export interface ChangeOptions {
  readonly yes?: boolean;
  readonly stealLock?: boolean;
}

export const declareChange = (command: Command): Command =>
  command.option("-y, --yes", "do not ask").option("--steal-lock", "take over the lock; the holder's run is aborted");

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

export const seconds = numberOf("a number of seconds above 0", (value) => value > 0 && value <= 86_400);

/** A revision of etcd, or a number of them: 64 bits. */
export function revision(text: string): bigint {
  if (/^\d{1,18}$/.test(text)) return BigInt(text);
  throw new InvalidArgumentError("Expected a whole number, for example 1000.");
}

/** @param where the option that names them, such as "--member" @throws QuorateError E_USAGE for an unknown member */
export function demandMembers({ members }: Spec, named: readonly string[], where?: string): void {
  const names = members.map(({ name }) => name);
  const unknown = named.find((name) => !names.includes(name));
  if (unknown === undefined) return;
  const message = `${where === undefined ? "" : `${where} `}${unknown}: no such member in the cluster file`;
  throw new QuorateError("E_USAGE", message, {
    expected: names.join(", "),
    found: unknown,
  });
}

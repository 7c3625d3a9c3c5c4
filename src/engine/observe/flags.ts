/** Derives etcd's flags, by name without dashes, from its command line, environment and configuration file. Pure. */
import { booleanOf } from "../../cluster-file/flags/gates.ts";
import { everyFlag, variableOf, words } from "../../cluster-file/flags/lines.ts";
import { settingKind } from "../../cluster-file/flags/kinds.ts";

/** Where a flag's value comes from. log: etcd has reported it at its start, and nothing shows who has set it. */
export type Source = "command line" | "environment" | "configuration file" | "log";

export interface Flag {
  readonly value: string;
  readonly source: Source;
  /** A duration with a unit in a configuration file, where etcd takes only nanoseconds. */
  readonly isMistyped?: true;
  /** The configuration file has an empty text, which only etcd before 3.6 accepts. */
  readonly isBlank?: true;
  /** It is on the command line, and its variable has the same value, as with `--name=${ETCD_NAME}`. */
  readonly repeatsVariable?: true;
}

export type Flags = Readonly<Record<string, Flag>>;

/** What a unit, a script or a manifest gives etcd. */
export interface Command {
  /** The first word is the executable. */
  readonly arguments: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
}

/** Stands in a word or a variable for what a reader cannot know. No real one has it. */
export const unknown = "\0";

/** Boolean flags, which need no value, besides those that `settingKind` knows. */
const switches = new Set(
  words(`client-cert-auth peer-client-cert-auth auto-tls peer-auto-tls force-new-cluster unsafe-no-fsync enable-pprof
   peer-skip-client-san-verification experimental-peer-skip-client-san-verification version
   discovery-insecure-transport discovery-insecure-skip-tls-verify strict-reconfig-check`),
);

export const isSwitch = (name: string): boolean => switches.has(name) || settingKind(name) === "flag";

/**
 * Parses like Go's flag package: one dash or two, `=` or the next word; a boolean flag never takes the next word.
 * @param words without the executable
 */
export function commandLineFlags(words: readonly string[]): Record<string, Flag> {
  const flags: Record<string, Flag> = {};
  for (let index = 0; index < words.length; index += 1) {
    const written = /^--?([a-z][a-z0-9-]*)(?:=(.*))?$/s.exec(words[index] ?? "");
    if (written === null) break; // Go stops at the first word that is no flag
    const [, name = "", value] = written;
    const argument = value ?? (isSwitch(name) ? "true" : (words[(index += 1)] ?? ""));
    flags[name] = { value: isSwitch(name) ? (booleanOf(argument) ?? argument) : argument, source: "command line" };
  }
  return flags;
}

/** etcd reads these flags only at its first start. */
export const isBootstrapFlag = (name: string): boolean => /^(?:initial-cluster|discovery)/.test(name);

/** Without the flags whose values are not known. */
export const knownFlags = (flags: Flags): Flags =>
  Object.fromEntries(Object.entries(flags).filter(([, { value }]) => !value.includes(unknown)));

const byVariable: ReadonlyMap<string, string> = new Map(everyFlag.map((name) => [variableOf(name), name]));

/** Ignores empty values and names that no version of etcd knows, as etcd does. */
export function environmentFlags(variables: Readonly<Record<string, string>>): Record<string, Flag> {
  const flags: Record<string, Flag> = {};
  for (const [variable, value] of Object.entries(variables)) {
    const name = byVariable.get(variable);
    if (name === undefined || value === "") continue;
    flags[name] = { value: isSwitch(name) ? (booleanOf(value) ?? value) : value, source: "environment" };
  }
  return flags;
}

/**
 * The flags that etcd uses. A configuration file replaces all other sources. Without one, the command line overrides
 * the environment (etcd refuses to start when both set the same flag).
 * @param readConfiguration returns the flags in a file on the host; undefined when the file cannot be read
 */
export function flagsInForce(
  words: readonly string[],
  variables: Readonly<Record<string, string>>,
  readConfiguration: (path: string) => Flags | undefined,
): Flags {
  const file = configurationFileOf(words, variables);
  const read = file === undefined ? undefined : readConfiguration(file);
  if (read !== undefined) return read;
  const flags = environmentFlags(variables);
  for (const [name, flag] of Object.entries(commandLineFlags(words.slice(1))))
    flags[name] = flags[name]?.value === flag.value ? { ...flag, repeatsVariable: true } : flag;
  return flags;
}

/** Path of the configuration file that etcd was started with. */
export const configurationFileOf = (
  words: readonly string[],
  variables: Readonly<Record<string, string>>,
): string | undefined => {
  const path = commandLineFlags(words.slice(1))["config-file"]?.value ?? variables["ETCD_CONFIG_FILE"] ?? "";
  return path === "" ? undefined : path;
};

/** What quorate's unit starts, with drop-ins or without, and what a process runs with, setting by setting. Pure. */
import { posix } from "node:path";
import {
  environmentFilesOf,
  onSystemd,
  serviceSection,
  specifiersOf,
  splitWords,
  startedBy,
  type ServiceSection,
} from "../../adapters/host/places/systemd/unit-file.ts";
import { variableOf } from "../../cluster-file/flags/lines.ts";
import { flagsInForce, type Command } from "./flags.ts";
import { commandOfRunScript, withoutLauncher } from "./unit-command.ts";
import { variableFilesIn } from "./secret-variables.ts";

/**
 * Values by the name of a setting, which is one of: `program`; a flag, as `--name`; a variable, as `$GOGC`; a directive
 * of systemd, as `User=`. Values may be secret.
 */
export type UnitSettings = Readonly<Record<string, string>>;

export interface UnitFiles {
  /** Name of the unit, without .service. */
  readonly name: string;
  readonly text: string;
  readonly dropIns: readonly string[];
  /** Text of an environment file of a drop-in; undefined when it is not known. */
  readonly textOf: (path: string) => string | undefined;
  readonly systemd?: number | undefined;
}

/** The value of a bootstrap flag that comes from quorate's own file, whose content depends on the member list. */
export const fromQuorate = "quorate's value";

const bootstrapFlags = [
  "initial-advertise-peer-urls",
  "initial-cluster",
  "initial-cluster-state",
  "initial-cluster-token",
];
const bootstrapVariables = bootstrapFlags.map(variableOf);
const bootstrapText = bootstrapVariables.map((name) => `${name}=${fromQuorate}`).join("\n");

/** The directives that follow from the cluster file, and those by which quorate starts and watches a member. */
const directives = ["User", "Group", "LimitNOFILE", "MemoryMax", "Type", "Restart"];

export const isOfCommand = (name: string): boolean => name === "program" || name.startsWith("--");

/** Only etcd's own arguments can be read as flags. A script in its place may pass on any. */
export const startsEtcd = (settings: UnitSettings): boolean => posix.basename(settings["program"] ?? "") === "etcd";

export function settingsOfUnit({ name, text, dropIns, textOf, systemd }: UnitFiles): UnitSettings {
  const own = serviceSection([text]);
  const section = onSystemd(serviceSection([text, ...dropIns], specifiersOf(name)), systemd);
  const ownFiles = environmentFilesOf(own);
  const command = commandOf(section, (path) => (ownFiles.includes(path) ? ownText(path) : textOf(path)), systemd);
  const settings: Record<string, string> = { ...settingsOfCommand(command), ...variablesOf(command) };
  for (const directive of directives) {
    const value = section[directive]?.at(-1);
    if (value !== undefined) settings[`${directive}=`] = value;
  }
  // This command removes the bootstrap settings. With them, a member whose disk is missing would start empty.
  const removal = own["ExecStartPost"]?.find((line) => section["ExecStartPost"]?.includes(line) === true);
  if (removal !== undefined) settings["ExecStartPost="] = removal;
  const unread = environmentFilesOf(section).filter((path) => !ownFiles.includes(path) && textOf(path) === undefined);
  if (unread.length > 0) settings["EnvironmentFile="] = unread.join(", ");
  return settings;
}

export function settingsOfRunScript(text: string): UnitSettings {
  const command = commandOfRunScript(text);
  const secrets = variableFilesIn(text).map(({ name, digest }) => [`$${name}`, digest] as const);
  return { ...settingsOfCommand(command), ...variablesOf(command), ...Object.fromEntries(secrets) };
}

/** What stands for one of quorate's own environment files. The digest stands for a secret value. */
function ownText(path: string): string {
  const [secret] = variableFilesIn(path);
  return secret === undefined ? bootstrapText : `${secret.name}=${secret.digest}`;
}

const variablesOf = ({ environment }: Command): UnitSettings =>
  Object.fromEntries(
    Object.entries(environment).flatMap(([name, value]) => (value === "" ? [] : [[`$${name}`, value]])),
  );

/**
 * The command without what has no effect after the start. A process has bootstrap flags only at its first start, and a
 * restore starts the members once without the check for corruption.
 */
export function lastingCommand(settings: UnitSettings): UnitSettings {
  const passing = [...bootstrapFlags, "experimental-initial-corrupt-check", "feature-gates"];
  const lasting = Object.entries(settings).filter(([name]) => isOfCommand(name) && !passing.includes(name.slice(2)));
  const gates = (settings["--feature-gates"] ?? "")
    .split(",")
    .filter((gate) => !/^(InitialCorruptCheck=|$)/.test(gate));
  return { ...Object.fromEntries(lasting), ...(gates.length > 0 && { "--feature-gates": gates.toSorted().join(",") }) };
}

/**
 * systemd applies UnsetEnvironment= last; from 262 on, even after it has put the variables into the command line. An
 * empty variable has the same effect as none.
 */
function commandOf(section: ServiceSection, textOf: UnitFiles["textOf"], systemd = Infinity): Command {
  const names = (section["UnsetEnvironment"] ?? []).flatMap(splitWords).filter((word) => !word.includes("="));
  const emptied = names.map((name) => `${name}=`).join("\n");
  const last = "/\0";
  const withLast = { ...section, EnvironmentFile: [...(section["EnvironmentFile"] ?? []), last] };
  const started = startedBy(withLast, (path) => (path === last ? emptied : textOf(path)));
  return systemd < 262 ? started : { ...started, arguments: startedBy(section, textOf).arguments };
}

export function settingsOfCommand(command: Command): UnitSettings {
  const { arguments: words, environment } = withoutLauncher(command);
  const [program] = words;
  if (program === undefined) return {};
  if (!startsEtcd({ program })) return { program };
  const flags = Object.entries(flagsInForce(words, environment, () => undefined));
  return { program, ...Object.fromEntries(flags.map(([name, { value }]) => [`--${name}`, value])) };
}

/** The settings that etcd takes from its own command line, its variables and its configuration file. Pure. */
import { posix } from "node:path";
import { byText } from "../by-text.ts";
import { configurationFault, configurationFlags } from "../configuration-file.ts";
import { configurationFileOf, flagsInForce, type Command, type Flags } from "../flags.ts";
import type { SettingsReading, StartSettings } from "./reading.ts";

/** Values may still have parts that are `unknown`. */
export function settingsOfCommand(
  { arguments: words, environment }: Command,
  workingDirectory: string | undefined,
  fileAt: SettingsReading["fileAt"],
): StartSettings {
  const given = flagsInForce(words, environment, () => undefined);
  const written = configurationFileOf(words, environment);
  if (written === undefined) return { flags: given, hasAllFlags: true, workingDirectory, configurationFile: undefined };
  const configurationFile = pathFrom(workingDirectory, written) ?? written;
  const text = fileAt(configurationFile);
  const ofFile = text === undefined ? undefined : flagsInFile(text);
  // etcd ignores all other flags and variables then, so they do not stand in for a file that was not read.
  const flags = ofFile ?? flagsWhere(given, (name) => name === "config-file");
  return { flags, hasAllFlags: ofFile !== undefined, workingDirectory, configurationFile };
}

const flagsInFile = byText(
  (text): Flags | undefined =>
    configurationFlags(text) ?? (configurationFault("", text) === undefined ? {} : undefined),
);

/** @returns undefined for a relative path whose beginning is not known */
export function pathFrom(workingDirectory: string | undefined, path: string): string | undefined {
  if (path.startsWith("/")) return posix.resolve(path);
  return workingDirectory === undefined ? undefined : posix.resolve("/", workingDirectory, path);
}

export const flagsWhere = (flags: Flags, isKept: (name: string, flag: Flags[string]) => boolean): Flags =>
  Object.fromEntries(Object.entries(flags).filter(([name, flag]) => isKept(name, flag)));

/**
 * What a member runs with, on every platform. Its process outranks its log, and its log outranks its definition. The
 * definition still decides what the next start gets, so both are kept. Pure.
 */
import { versionOfImage } from "../../../base/versions/image.ts";
import { configurationFault, type ConfigurationFault } from "../configuration-file.ts";
import { isBootstrapFlag, type Flags } from "../flags.ts";
import { definedStart, directoriesOfNext, type DefinedStart } from "./defined-start.ts";
import { areSame, directoriesOf, type Directories } from "./directories.ts";
import { lastStart } from "./last-start.ts";
import { flagsWhere, settingsOfCommand } from "./of-command.ts";
import type { SettingsReading, StartSettings } from "./reading.ts";

/** The flags are those in use. While the member is down, they are those that its next start gets. */
export interface Description extends StartSettings {
  /** What the definition alone says; undefined when there is none. */
  readonly defined: DefinedStart | undefined;
  /** The flags of the next start. Where the definition does not show one, it is that of the last start. */
  readonly next: Flags | undefined;
  /** Where the last start has put the data, or else where the next one will; undefined when nothing shows it. */
  readonly directories: Directories | undefined;
  /** Only where the next start would use other directories. No data may be moved then. */
  readonly nextDirectories: Directories | undefined;
  /** The configuration files of both starts. Describe the member again once they are read. */
  readonly wantedFiles: readonly string[];
  readonly configurationFault: ConfigurationFault | undefined;
  /** That of the next start. */
  readonly version: string | undefined;
}

const nothingKnown: StartSettings = {
  flags: {},
  hasAllFlags: false,
  workingDirectory: undefined,
  configurationFile: undefined,
};

export function describeMember(reading: SettingsReading): Description {
  const { definition, fileAt } = reading;
  const defined = definition && definedStart(definition, fileAt);
  const last = lastStart(reading, defined);
  const next = defined && nextStart(defined, last, fileAt);
  const inUse = reading.isRunning && last !== undefined ? runningStart(reading, last, next) : undefined;
  const { flags, hasAllFlags, workingDirectory, configurationFile: file } = inUse ?? next ?? last ?? nothingKnown;
  const ofNext = next && directoriesOfNext(next, defined);
  const directories = last === undefined ? ofNext : directoriesOf(inUse ?? last);
  const files = [last?.configurationFile, defined?.configurationFile].filter((path) => path !== undefined);
  return {
    flags,
    hasAllFlags,
    workingDirectory,
    configurationFile: file,
    defined,
    next: next?.flags,
    directories,
    nextDirectories: directories === undefined || areSame(directories, ofNext ?? directories) ? undefined : ofNext,
    wantedFiles: [...new Set(files)],
    configurationFault: file?.startsWith("/") === true ? configurationFault(file, fileAt(file)) : undefined,
    version: versionOf(reading, defined),
  };
}

function nextStart(
  defined: DefinedStart,
  last: StartSettings | undefined,
  fileAt: SettingsReading["fileAt"],
): StartSettings {
  const { flags, way, unknownFlags } = defined;
  if (last === undefined) return defined;
  // The same directory may have two names, of which a process shows only the real one.
  const place = { workingDirectory: last.workingDirectory, configurationFile: defined.configurationFile };
  if (way === "direct" && defined.namesAllFlags) {
    const filled = flagsWhere(last.flags, (name) => unknownFlags.includes(name));
    const isFilled = unknownFlags.every((name) => name in filled);
    return { ...place, flags: { ...filled, ...flags }, hasAllFlags: isFilled };
  }
  // etcd always logs a WAL directory of its own, so one that it has not logged was not in force.
  const unconfirmed = flagsWhere(flags, (name) => !last.hasAllFlags && name !== "wal-dir");
  const firm = way === "hidden" || way === "partly-traced" ? beyondScript(defined, last, fileAt) : flags;
  return { ...place, flags: { ...unconfirmed, ...last.flags, ...firm }, hasAllFlags: last.hasAllFlags };
}

/** A script that was not read has had its way once, and will have it again. @returns the flags that it leaves alone */
function beyondScript(defined: DefinedStart, last: StartSettings, fileAt: SettingsReading["fileAt"]): Flags {
  if (defined.configurationFile === undefined && last.configurationFile !== undefined) {
    const command = { arguments: ["etcd", "--config-file", last.configurationFile], environment: {} };
    return settingsOfCommand(command, last.workingDirectory, fileAt).flags;
  }
  return flagsWhere(defined.flags, (name, { source }) => source !== "environment" || isBootstrapFlag(name));
}

function runningStart(
  { process }: SettingsReading,
  last: StartSettings,
  next: StartSettings | undefined,
): StartSettings {
  if (process !== undefined || next === undefined) return last;
  // A script picks the flags of a first start anew each time, and only those of the definition name the whole cluster.
  const bootstrap = flagsWhere(next.flags, (name) => name.startsWith("initial-cluster"));
  const peerUrl = flagsWhere(next.flags, (name) => name === "initial-advertise-peer-urls");
  if (last.hasAllFlags) return { ...last, flags: { ...peerUrl, ...last.flags, ...bootstrap } };
  const unconfirmed = flagsWhere(next.flags, (name) => name !== "wal-dir");
  return { ...last, flags: { ...unconfirmed, ...last.flags, ...bootstrap }, hasAllFlags: next.hasAllFlags };
}

function versionOf({ definition, logged }: SettingsReading, defined: DefinedStart | undefined): string | undefined {
  const ofProgram = /\/etcd-v(\d+\.\d+\.\d+)\/etcd$/.exec(defined?.command.arguments[0] ?? "")?.[1];
  // Bitnami's images have their version in this variable, whatever their tag is.
  const ofVariable = /^3\.\d+\.\d+$/.exec(definition?.environment["APP_VERSION"] ?? "")?.[0];
  return versionOfImage(definition?.image ?? "") ?? ofProgram ?? logged?.version ?? ofVariable;
}

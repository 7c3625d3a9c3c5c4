/** What a definition says of the next start, through launchers, shells and scripts. Pure. */
import { knownFlags, unknown, type Command } from "../flags.ts";
import { looksLikeScript } from "../shell/programs.ts";
import { isKnown } from "../shell/state.ts";
import { startBehindScript } from "../start-script.ts";
import { withoutLauncher } from "../unit-command.ts";
import { settingsOfCommand } from "./of-command.ts";
import type { Definition, SettingsReading, StartSettings } from "./reading.ts";
import { directoriesOf, type Directories } from "./directories.ts";

export interface DefinedStart extends StartSettings {
  /** etcd's command. Behind a script that was not read, it has only what is given to that script. */
  readonly command: Command;
  /**
   * direct: no script stands before etcd. traced: all scripts were followed to etcd's start. partly-traced: a script
   * starts etcd, and runs others that were not read. hidden: nothing shows how etcd is started.
   */
  readonly way: "direct" | "traced" | "partly-traced" | "hidden";
  /** These flags are set, to values that only systemd, kubelet or a run of the script would show. */
  readonly unknownFlags: readonly string[];
  /** Every flag that is set is among `flags` or `unknownFlags`, as far as scripts can be followed. */
  readonly namesAllFlags: boolean;
  readonly directories: Directories | undefined;
}

export function definedStart(definition: Definition, fileAt: SettingsReading["fileAt"]): DefinedStart {
  const { command, way, workingDirectory } = directStart(definition) ?? scriptedStart(definition);
  const start = settingsOfCommand(command, workingDirectory, fileAt);
  const flags = knownFlags(start.flags);
  const unknownFlags = Object.keys(start.flags).filter((name) => !(name in flags));
  // An unknown word may be any number of flags.
  const hasKnownWords = command.arguments.every((word) => !word.startsWith(unknown));
  const isFollowed = way === "direct" || way === "traced";
  const namesAllFlags = isFollowed && start.hasAllFlags && hasKnownWords && definition.isPartial !== true;
  const hasAllFlags = namesAllFlags && way === "direct" && unknownFlags.length === 0;
  const defined = { ...start, flags, hasAllFlags, command, way, unknownFlags, namesAllFlags };
  return { ...defined, directories: directoriesOfNext(defined, defined) };
}

/** etcd's default directory must not stand in for one that only a run of the script would show. */
export function directoriesOfNext(
  next: StartSettings,
  { unknownFlags, namesAllFlags }: Pick<DefinedStart, "unknownFlags" | "namesAllFlags">,
): Directories | undefined {
  const needed = "data-dir" in next.flags ? ["wal-dir"] : ["name", "data-dir", "wal-dir"];
  if (needed.some((name) => unknownFlags.includes(name) && !(name in next.flags))) return undefined;
  return directoriesOf({ ...next, hasAllFlags: next.hasAllFlags || namesAllFlags });
}

type Launch = Pick<DefinedStart, "command" | "way" | "workingDirectory">;

function directStart(definition: Definition): Launch | undefined {
  const command = withoutLauncher(definition);
  const [program = ""] = command.arguments;
  if (!program.endsWith("etcd") || looksLikeScript(program)) return undefined;
  const way = definition.hasUnreadScript === true ? "hidden" : "direct";
  return { command, way, workingDirectory: definition.workingDirectory };
}

function scriptedStart({ scripts, workingDirectory = unknown, ...definition }: Definition): Launch {
  const environment = { ...definition.environment, PWD: workingDirectory };
  const { isSeen, isWhole, ...command } = startBehindScript({ arguments: definition.arguments, environment }, scripts);
  const { PWD: directory = unknown } = command.environment;
  const ofSeen = isWhole && definition.hasUnreadScript !== true ? "traced" : "partly-traced";
  return { command, way: isSeen ? ofSeen : "hidden", workingDirectory: isKnown(directory) ? directory : undefined };
}

/** Turns host actions into commands. Pure; values reach a script only through quote.ts. */
import { posix } from "node:path";
import type { Command } from "./command.js";
import { copyFolder, listFiles, readPart, replaceEnd } from "./data-commands.js";
import type { HostAction } from "../host.js";
import {
  appendText,
  linkTo,
  makeDirectories,
  moveAside,
  putFiles,
  readFile,
  removePath,
  sealRelease,
  syncFolders,
} from "./file-commands.js";
import { killProcess, killUnit } from "./kill-commands.js";
import { lease } from "./lease-command.js";
import { startProcess, stopProcess } from "../process-commands.js";
import { receiveFile } from "../receive-file.js";
import { exchangeData, returnData, unpackSnapshot } from "./restore-commands.js";
import { probeRoutes, resolveNames } from "./route-commands.js";
import { disableUnit, enableUnit, reloadUnits, startUnit, stopUnit } from "../systemd-commands.js";
import { tryRunScript, tryUnit } from "./trial-commands.js";
import { makeKey } from "./key-command.js";
import { makeUser } from "./user-command.js";
import { checkV2Store, replaceRaftSnapshot } from "./v2-commands.js";

/** A member that is a plain process on this machine: the paths of its run script and of quorate's own folder. */
export interface LocalMember {
  readonly script: string;
  readonly state: string;
}

/**
 * The commands for these actions, in order, followed by one that syncs the changed folders.
 * @param local set when the host is this machine; otherwise the member is a systemd service
 * @throws QuorateError E_HOST_VALUE when an action contains a value that must not be sent to a host
 */
export function commandsFor(actions: readonly HostAction[], local?: LocalMember): Command[] {
  const ordered = local === undefined ? reloadLast(actions) : actions.filter((action) => !forSystemd.has(action.do));
  const commands: Command[] = [];
  for (let index = 0; index < ordered.length;) {
    const group = together(ordered.slice(index));
    commands.push(commandFor(group, ordered, index, local));
    index += group.length;
  }
  const folders = [...new Set(actions.flatMap((action) => changedFolder(action)))];
  return folders.length === 0 ? commands : [...commands, syncFolders(folders)];
}

/** Actions that do nothing without systemd. */
const forSystemd = new Set<HostAction["do"]>(["enable", "disable", "reload-units"]);

/** systemctl enables a unit from its file on disk, so enabling can come first: one reload then serves both. */
function reloadLast(actions: readonly HostAction[]): HostAction[] {
  const ordered = [...actions];
  for (let index = 1; index < ordered.length; index += 1) {
    const [before, action] = [ordered[index - 1] as HostAction, ordered[index] as HostAction];
    if (before.do === "reload-units" && (action.do === "enable" || action.do === "disable"))
      ordered.splice(index - 1, 2, action, before);
  }
  return ordered;
}

/** The first of these actions, and those right after it that the same command can do. */
function together(actions: readonly HostAction[]): readonly HostAction[] {
  const end = actions.findIndex((action, index) => index > 0 && !fits(actions[0] as HostAction, action));
  return end < 0 ? actions : actions.slice(0, end);
}

/** One command makes several folders, or writes several files in one folder with one owner, but no binaries. */
const fits = (first: HostAction, next: HostAction): boolean =>
  first.do === "put-file" && next.do === "put-file"
    ? (first.file ?? next.file) === undefined &&
      posix.dirname(first.path) === posix.dirname(next.path) &&
      first.owner === next.owner &&
      first.group === next.group
    : first.do === "make-directory" && next.do === "make-directory";

/** The command for actions that fit together. Those before and after them can make parts of its work unnecessary. */
function commandFor(
  group: readonly HostAction[],
  actions: readonly HostAction[],
  index: number,
  local: LocalMember | undefined,
): Command {
  const action = group[0] as HostAction;
  const reload = !actions.slice(index + 1).some((each) => each.do === "reload-units");
  switch (action.do) {
    case "make-user":
      return makeUser(action);
    case "make-directory":
      return makeDirectories(group as (typeof action)[]);
    case "put-file":
      return putFiles(group as [typeof action], local !== undefined);
    case "seal-release":
      return sealRelease(action.path, { ...action.verified, ...digestsPutIn(action.path, actions.slice(0, index)) });
    case "link":
      return linkTo(action);
    case "move-aside":
      return moveAside(action);
    case "remove":
      return removePath(action);
    case "list-files":
      return listFiles(action);
    case "read-part":
      return readPart(action);
    case "copy-folder":
      return copyFolder(action);
    case "receive-file":
      return receiveFile(action, local !== undefined);
    case "replace-end":
      return replaceEnd(action);
    case "unpack-snapshot":
      return unpackSnapshot(action, local !== undefined);
    case "replace-raft-snapshot":
      return replaceRaftSnapshot(action);
    case "exchange-data":
      return exchangeData(action);
    case "return-data":
      return returnData(action);
    case "try-unit":
      return local === undefined ? tryUnit(action) : tryRunScript(action);
    case "probe-routes":
      return probeRoutes(action);
    case "resolve":
      return resolveNames(action);
    case "reload-units":
      return reloadUnits();
    case "enable":
      return enableUnit(action.unit, reload);
    case "disable":
      return disableUnit(action.unit, reload);
    case "start":
      return local === undefined ? startUnit(action.unit) : startProcess(local.script, local.state);
    case "stop":
      return local === undefined
        ? stopUnit(action.unit, action.graceSeconds)
        : stopProcess(local.script, local.state, action.graceSeconds);
    case "kill":
      return local === undefined
        ? killUnit(action.unit, action.downSeconds)
        : killProcess(local.script, local.state, action.downSeconds);
    case "append":
      return appendText(action.path, action.text);
    case "lease":
      return lease(action);
    case "read-file":
      return readFile(action);
    case "make-key":
      return makeKey(action);
    case "check-v2-store":
      return checkV2Store(action);
  }
}

/** Digests, by file name, that the host has just verified while it wrote the files. */
function digestsPutIn(folder: string, earlier: readonly HostAction[]): Record<string, string> {
  const digests: Record<string, string> = {};
  for (const action of earlier) {
    if (action.do === "put-file" && posix.dirname(action.path) === folder)
      digests[posix.basename(action.path)] = action.sha256;
  }
  return digests;
}

/** Folders whose entries change. Each is synced once, at the end. */
function changedFolder(action: HostAction): string[] {
  switch (action.do) {
    case "put-file":
    case "link":
    case "make-key":
      return [posix.dirname(action.path)];
    case "seal-release":
      return [action.path];
    case "move-aside":
      return [posix.dirname(action.to)];
    default:
      return [];
  }
}

/** Turns host actions into commands. Pure; values reach a script only through quote.ts. */
import { posix } from "node:path";
import type { Command } from "./command.ts";
import {
  copyFolder,
  listFiles,
  putNote,
  readPart,
  searchFiles,
  settleCopy,
  stageCopy,
  unpackPrograms,
} from "./data-commands.ts";
import type { HostAction } from "../host.ts";
import {
  appendText,
  keepUnit,
  linkTo,
  copyProgram,
  makeDirectories,
  moveAside,
  putFiles,
  readFile,
  readRecords,
  removePath,
  sealRelease,
  swapLink,
  syncFolders,
} from "./file-commands.ts";
import { certificateCommand } from "../certificates/commands.ts";
import { findEtcd, readLogs, readStarts, sample } from "../examine/examine-commands.ts";
import { measureDisk, measureRoundTrips } from "../examine/measure-commands.ts";
import { faultCommand } from "../faults/commands.ts";
import { kubeadmCommand } from "../kubeadm/commands.ts";
import { lease, readLease } from "./lease-command.ts";
import { receiveChanges, receiveFile } from "../receive-file.ts";
import { exchangeData, returnData, tryExchange } from "./restore-commands.ts";
import { findFirewall, holdPort, probeRoutes, releasePort, resolveNames } from "./route-commands.ts";
import { makeKey } from "./key-command.ts";
import { ownData, ownSets } from "./owner-command.ts";
import { makeUser } from "./user-command.ts";
import { checkV2Store } from "./v2-commands.ts";
import { supervisorCommand, type SupervisedMember } from "./supervisor-commands.ts";
import { supervisorOf } from "../places/supervisors.ts";
import { invariant } from "../../../base/errors/errors.ts";
import { clientCommand } from "../clients/commands.ts";
import { workCopyCommand } from "../work-copy/commands.ts";

/** The host that the commands are for. */
export interface CommandTarget extends Partial<SupervisedMember> {
  /** The host is this machine, so files are linked or copied instead of sent. */
  readonly isLocal?: boolean;
}

/**
 * The commands for these actions, in order, followed by one that syncs the changed folders.
 * @throws QuorateError E_HOST_VALUE when an action contains a value that must not be sent to a host
 */
export function commandsFor(actions: readonly HostAction[], target: CommandTarget = {}): Command[] {
  const { service } = target;
  const ordered = service === undefined ? actions : supervisorOf({ service }).controls.arrange(actions);
  const commands: Command[] = [];
  for (let index = 0; index < ordered.length;) {
    const group = together(ordered.slice(index));
    const command = commandFor(group, ordered, index, target);
    if (command !== undefined) commands.push(command);
    index += group.length;
  }
  const folders = [...new Set(actions.flatMap((action) => changedFolder(action)))];
  return folders.length === 0 ? commands : [...commands, syncFolders(folders)];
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
  target: CommandTarget,
): Command | undefined {
  const { isLocal = false, service, state } = target;
  const action = group[0] as HostAction;
  switch (action.do) {
    case "make-user":
      return makeUser(action);
    case "make-directory":
      return makeDirectories(group as (typeof action)[]);
    case "put-file":
      return putFiles(group as [typeof action], isLocal);
    case "copy-program":
      return copyProgram(action);
    case "seal-release":
      return sealRelease(action.path, { ...action.verified, ...digestsPutIn(action.path, actions.slice(0, index)) });
    case "link":
      return linkTo(action);
    case "swap-link":
      return swapLink(action);
    case "move-aside":
      return moveAside(action);
    case "keep-unit":
      return keepUnit(action);
    case "remove":
      return removePath(action);
    case "list-files":
      return listFiles(action);
    case "read-part":
      return readPart(action);
    case "search-files":
      return searchFiles(action);
    case "open-work-copy":
    case "write-in-work-copy":
    case "replay-in-work-copy":
    case "take-work-copy":
      return workCopyCommand(action);
    case "unpack-programs":
      return unpackPrograms(action);
    case "copy-folder":
      return copyFolder(action);
    case "stage-copy":
      return stageCopy(action);
    case "publish-copy":
    case "discard-copy":
      return settleCopy(action);
    case "own-sets":
      return ownSets(action);
    case "receive-file":
      return receiveFile(action, isLocal);
    case "receive-changes":
      return receiveChanges(action);
    case "exchange-data":
      return exchangeData(action);
    case "try-exchange":
      return tryExchange(action);
    case "put-note":
    case "try-note":
      return putNote(action);
    case "own-data":
    case "try-own-data":
      return ownData(action);
    case "return-data":
      return returnData(action);
    case "probe-routes":
      return probeRoutes(action);
    case "hold-port":
      return holdPort(action);
    case "release-port":
      return releasePort(action);
    case "find-firewall":
      return findFirewall(action);
    case "resolve":
      return resolveNames(action);
    case "sample":
      return sample(action);
    case "read-logs":
      return readLogs(action);
    case "read-starts":
      return readStarts(action);
    case "find-etcd":
      return findEtcd(action);
    case "measure-disk":
      return measureDisk(action);
    case "measure-round-trips":
      return measureRoundTrips(action);
    case "reload-units":
    case "enable":
    case "disable":
    case "start":
    case "stop":
    case "hold":
    case "release":
    case "try-stop":
    case "revive":
    case "stop-control-plane":
    case "start-control-plane":
    case "forget-starts":
    case "try-unit":
      invariant(service !== undefined && state !== undefined, `"${action.do}" needs a host with a supervisor`);
      return supervisorCommand(action, { service, state }, actions.slice(index + 1));
    case "schedule-undo":
    case "undo-now":
    case "cancel-undo":
    case "try-fault":
    case "signal":
    case "cut-peers":
    case "mend-peers":
    case "move-back":
    case "start-container":
    case "try-container": {
      invariant(service !== undefined && state !== undefined, `"${action.do}" needs a host with a supervisor`);
      const hasSystemd = supervisorOf({ service }).controls.hasSystemd === true;
      return faultCommand(action, { state, hasSystemd, commandsFor: (undo) => commandsFor(undo, target) });
    }
    case "find-files":
    case "read-bytes":
    case "read-config-map":
    case "find-node-programs":
    case "add-file":
    case "prepare-node":
    case "register-node":
      return kubeadmCommand(action);
    case "observe-client":
    case "observe-client-files":
    case "read-addresses":
    case "ask-endpoints":
    case "keep-client-files":
    case "return-client-files":
    case "restart-client":
    case "pause-client":
    case "resume-client":
    case "replace-config-map":
      return clientCommand(action);
    case "read-pem-files":
    case "find-client-files":
    case "replace-certificate":
      return certificateCommand(action);
    case "append":
      return appendText(action.path, action.text);
    case "read-lease":
      return readLease(action);
    case "lease":
      return lease(action);
    case "read-records":
      return readRecords(action);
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
    case "copy-program":
    case "link":
    case "make-key":
      return [posix.dirname(action.path)];
    case "swap-link":
      return action.to === undefined ? [] : [posix.dirname(action.path)];
    case "seal-release":
      return [action.path];
    case "move-aside":
      return [posix.dirname(action.to)];
    default:
      return [];
  }
}

/** Turns host actions into commands. Pure; values reach a script only through quote.ts. */
import { posix } from "node:path";
import { scriptStatus, type Command } from "./command.js";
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
  own,
  restoreLabels,
  stage,
} from "./file-commands.js";
import { killProcess, killUnit } from "./kill-commands.js";
import { lease } from "./lease-command.js";
import { startProcess, stopProcess } from "../process-commands.js";
import { receiveFile } from "../receive-file.js";
import { quotePath, quote, quoteAccount } from "../quote.js";
import { exchangeData, returnData, unpackSnapshot } from "./restore-commands.js";
import { probeRoutes, resolveNames } from "./route-commands.js";
import { disableUnit, enableUnit, reloadUnits, startUnit, stopUnit } from "../systemd-commands.js";
import { tryRunScript, tryUnit } from "./trial-commands.js";
import { QuorateError } from "../../../base/errors/errors.js";
import { enterFolder } from "./enter-folder.js";
import { replaceRaftSnapshot } from "./v2-commands.js";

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

/** Folders that a later action removed are skipped. */
function syncFolders(folders: readonly string[]): Command {
  const lines = folders.map((folder) => `[ ! -d ${quotePath(folder)} ] || set -- "$@" ${quotePath(folder)}`);
  return { intent: "sync folders", script: ["set --", ...lines, '[ $# = 0 ] || sync -- "$@"'].join("\n") };
}

/** An existing account is not changed. Only root can create one. */
function makeUser({ name, group, home }: Extract<HostAction, { do: "make-user" }>): Command {
  const [user, team, folder] = [quoteAccount(name), quoteAccount(group), quotePath(home)];
  const sysusers = [`g ${group} -`, `u ${name} -:${group} "etcd" ${home} /usr/sbin/nologin`, ""].join("\n");
  const script = [
    "set -eu",
    `if id -u -- ${user} >/dev/null 2>&1; then exit 0; fi`,
    '[ "$u" = 0 ] || { echo "only root can create a user" >&2; exit 1; }',
    "if command -v useradd >/dev/null 2>&1; then",
    `  getent group ${team} >/dev/null 2>&1 || groupadd --system ${team}`,
    `  useradd --system --gid ${team} --home-dir ${folder} --no-create-home --shell /usr/sbin/nologin ${user}`,
    "elif command -v systemd-sysusers >/dev/null 2>&1; then",
    `  printf %s ${quote(sysusers)} | systemd-sysusers -`,
    `else echo "neither useradd nor systemd-sysusers is installed" >&2; exit ${scriptStatus.missingProgram}; fi`,
    `id -u -- ${user} >/dev/null`,
  ];
  return { intent: `make the user ${name}`, script: script.join("\n") };
}

const recipes: Readonly<Record<string, string>> = {
  "ecdsa-p256": "-algorithm EC -pkeyopt ec_paramgen_curve:P-256 -pkeyopt ec_param_enc:named_curve",
  "ecdsa-p384": "-algorithm EC -pkeyopt ec_paramgen_curve:P-384 -pkeyopt ec_param_enc:named_curve",
  "rsa-2048": "-algorithm RSA -pkeyopt rsa_keygen_bits:2048",
  "rsa-3072": "-algorithm RSA -pkeyopt rsa_keygen_bits:3072",
  "rsa-4096": "-algorithm RSA -pkeyopt rsa_keygen_bits:4096",
  ed25519: "-algorithm ED25519",
};

/** An existing key is kept, so that repeating the action requests a certificate for the same key. */
function makeKey(action: Extract<HostAction, { do: "make-key" }>): Command {
  const recipe = recipes[action.algorithm];
  if (recipe === undefined) throw new QuorateError("E_HOST_VALUE", "not a key algorithm", { found: action.algorithm });
  const key = `../${quote(posix.basename(action.path))}`;
  const script = [
    "set -eu",
    `command -v openssl >/dev/null 2>&1 || { echo "openssl is not installed" >&2; exit ${scriptStatus.missingProgram}; }`,
    stage(posix.dirname(action.path)),
    `[ "$u" != 0 ] || [ ! -L ${key} ] || w ${quotePath(action.path)}`,
    `if [ ! -s ${key} ]; then`,
    `  openssl genpkey ${recipe} -out new 2>/dev/null`,
    own("new", { ...action, mode: "0600" }),
    `  sync -- new; mv -fT -- new ${key}`,
    `  ${restoreLabels(quotePath(action.path))}`,
    "fi",
    // The signer chooses the names in the certificate; the request only proves that the host has the key.
    `printf '[req]\\ndistinguished_name=dn\\n[dn]\\n' | openssl req -new -key ${key} -subj /CN=quorate -config /dev/stdin`,
  ];
  return { intent: `make the key ${action.path}`, script: script.join("\n"), timeoutMs: 120_000, answer: action.csr };
}

/**
 * etcdutl must not use the data of a running member: it renames snapshots that it cannot read, such as one that is
 * being written, and removes leftovers of a defragmentation. So it gets a folder of links, which is all that it can
 * change. etcd may purge old files while etcdutl reads them, so a failed check is run up to three times.
 */
function checkV2Store({ etcdutl, data, wal, state, answer }: Extract<HostAction, { do: "check-v2-store" }>): Command {
  const tool = quotePath(etcdutl);
  const [snapshots, log] = [posix.join(data, "member", "snap"), wal ?? posix.join(data, "member", "wal")];
  const script = [
    `[ -x ${tool} ] || { echo missing; exit 0; }`,
    enterFolder,
    ...[snapshots, log].map((folder) => `[ ! -d ${quotePath(folder)} ] || e ${quotePath(folder)}`),
    stage(state),
    "set +e; d=$PWD",
    "n=0; while :; do",
    '  rm -rf -- "$d/member" && mkdir -p -- "$d/member/snap" "$d/member/wal" || exit 1',
    `  for f in ${quotePath(snapshots)}/*.snap; do [ ! -L "$f" ] || x "$f"; [ ! -f "$f" ] || ln -s -- "$f" "$d/member/snap/"; done`,
    `  for f in ${quotePath(log)}/*.wal; do [ ! -L "$f" ] || x "$f"; [ ! -f "$f" ] || ln -s -- "$f" "$d/member/wal/"; done`,
    `  if ${tool} check v2store --data-dir "$d" >"$d/said" 2>&1; then echo clean; exit 0; fi`,
    '  n=$((n+1)); [ "$n" -lt 3 ] || break; sleep 1',
    "done",
    'tail -c 4096 -- "$d/said"',
  ];
  return {
    intent: `search for keys of the v2 API in ${data}`,
    script: script.join("\n"),
    timeoutMs: 300_000,
    answer: (stdout) => answer(stdout.trim()),
  };
}

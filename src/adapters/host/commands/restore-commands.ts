/** Scripts that restore a snapshot beside a member's data, and exchange the two. */
import { posix } from "node:path";
import type { HostAction } from "../action.js";
import { scriptStatus, type Command } from "./command.js";
import { enterFolder } from "./enter-folder.js";
import { restoreLabels } from "./file-commands.js";
import { quote, quoteAccount, quoteOwnPath, quotePath } from "../quote.js";

/** Opens a folder as a file descriptor. It must be this user's: etcd's user may own the folder above it. */
const opened = (path: string, descriptor: number): string =>
  `n ${quoteOwnPath(path)}; [ "$(stat -c %u .)" = "$u" ] || x "$PWD"; exec ${descriptor}<.`;

const held = (descriptor: number): string => `/proc/self/fd/${descriptor}`;

/** Lists what belongs to the data in the current folder. */
const dataEntries = "find . -mindepth 1 -maxdepth 1 ! -name lost+found ! -name 'member.aside-*'";

/** The tool checks the snapshot's SHA-256 itself. @param here the host is this machine, so nothing is sent */
export function unpackSnapshot(action: Extract<HostAction, { do: "unpack-snapshot" }>, here: boolean): Command {
  const { snapshot, data, wal, owner, group } = action;
  const folders = (wal === undefined ? [8] : [8, 9]).map(held);
  const made = folders.map((folder) => `${folder}/new`).join(" ");
  const places = `--data-dir new${wal === undefined ? "" : ` --wal-dir ${held(9)}/new`}`;
  const from = here ? quotePath(snapshot.file) : "snapshot.db";
  const script = [
    "set -eu",
    enterFolder,
    ...(wal === undefined ? [] : [opened(wal, 9)]),
    opened(data, 8),
    // The old member may still run, so a failure must not leave its disk full.
    `trap 'rm -rf -- ${folders.map((folder) => `${folder}/*`).join(" ")}' EXIT`,
    ...(here ? [] : ["cat > snapshot.db"]),
    `if ! m=$(env -i ETCDCTL_API=3 ${quotePath(action.tool)} snapshot restore ${from} ${places} ${action.flags.map(quote).join(" ")} 2>&1)`,
    'then printf "%s\\n" "$m" >&2; exit 1; fi; rm -f snapshot.db',
    `[ "$u" != 0 ] || chown -R -- ${quoteAccount(owner)}:${quoteAccount(group)} ${made}`,
    `find ${folders.map((folder) => `${folder}/.`).join(" ")} -exec sync -- .. {} +`,
    "trap - EXIT",
  ];
  // The tool prints nothing meanwhile; a slow disk writes 5 MB per second.
  const timeoutMs = 120_000 + snapshot.length / 5_000;
  const intent = `restore the snapshot in ${data}`;
  return { intent, script: script.join("\n"), timeoutMs, ...(!here && { payload: async () => snapshot }) };
}

/**
 * Moves entries and not the folder, which may be a link or a mount point. The name of the staged folder records that
 * the old entries have left, so a repeated command never takes new ones for old.
 */
export function exchangeData(action: Extract<HostAction, { do: "exchange-data" }>): Command {
  const { path, staged, aside, owner, group } = action;
  const script = [
    "set -eu",
    enterFolder,
    `i() { echo "$1" >&2; exit ${scriptStatus.inTheWay}; }`,
    opened(staged, 8),
    `[ -d new ] || [ -d moving ] || i ${quote(`the restored data in ${staged} is gone`)}`,
    `n ${quoteOwnPath(path)}; [ "$u" != 0 ] || chown -- ${quoteAccount(owner)}:${quoteAccount(group)} .`,
    `if [ -d ${held(8)}/new ]; then`,
    `  if [ -n "$(${dataEntries})" ]; then ${opened(aside, 9)}; e ${quotePath(path)}`,
    `    ${dataEntries} -exec mv -nt ${held(9)}/ -- {} +; sync -- . ${held(9)}/. ${quotePath(posix.dirname(aside))}; fi`,
    `  [ -z "$(${dataEntries})" ] || i ${quote(`${aside} holds data already`)}`,
    `  mv -T -- ${held(8)}/new ${held(8)}/moving; sync -- ${held(8)}/.`,
    "fi",
    `find ${held(8)}/moving -mindepth 1 -maxdepth 1 -exec mv -nt . -- {} +`,
    `[ -z "$(ls -A ${held(8)}/moving)" ] || i ${quote(`${path} is not empty`)}`,
    `sync -- . ..; ${restoreLabels(quotePath(path))}`,
  ];
  return { intent: `move the restored data to ${path}`, script: script.join("\n") };
}

/** `undone` gets its name when the new entries have left, so a repeated command never takes old ones for new. */
export function returnData({ path, aside, undone, staged }: Extract<HostAction, { do: "return-data" }>): Command {
  const part = `${undone}.part`;
  const hasEntered = staged === undefined ? ":" : `[ -d ${quotePath(posix.join(staged, "moving"))} ]`;
  const script = [
    "set -eu",
    enterFolder,
    `in_the_way() { echo "$1" >&2; exit ${scriptStatus.inTheWay}; }`,
    `if [ ! -d ${quotePath(undone)} ] && ${hasEntered}; then`,
    `  ${opened(part, 9)}; e ${quoteOwnPath(path)}`,
    `  ${dataEntries} -exec mv -nt ${held(9)}/ -- {} +`,
    `  [ -z "$(${dataEntries})" ] || in_the_way ${quote(`${part} holds data already`)}`,
    `  sync -- . ${held(9)}/.; e ${quotePath(posix.dirname(undone))}`,
    `  mv -T -- ${quote(posix.basename(part))} ${quote(posix.basename(undone))}; sync -- .`,
    "fi",
    `[ -d ${quotePath(aside)} ] || exit 0`,
    `${opened(aside, 8)}; e ${quoteOwnPath(path)}`,
    `find ${held(8)}/. -mindepth 1 -maxdepth 1 -exec mv -nt . -- {} +`,
    `[ -z "$(ls -A ${held(8)}/.)" ] || in_the_way ${quote(`${path} is not empty`)}`,
    `sync -- . ${held(8)}/.; e ${quotePath(posix.dirname(aside))}; rmdir -- ${quote(posix.basename(aside))}`,
    restoreLabels(quotePath(path)),
  ];
  return { intent: `move the old data back to ${path}`, script: script.join("\n") };
}

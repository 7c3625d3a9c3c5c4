/** The script that puts a large file of the operator's machine into a folder of staged data. */
import { posix } from "node:path";
import type { HostAction } from "./action.js";
import { scriptStatus, type Command } from "./commands/command.js";
import { enterFolder } from "./commands/enter-folder.js";
import { quote, quoteAccount, quoteOwnPath, quotePath } from "./quote.js";

/** @param here the host is this machine, so nothing is sent */
export function receiveFile(action: Extract<HostAction, { do: "receive-file" }>, here: boolean): Command {
  const { staged, source, sha256 = "", owner, group } = action;
  const path = posix.join("new", action.name);
  const receive = [
    `digest=$(tee -- ${quote(path)} | sha256sum)`,
    `[ "$(stat -c %s -- ${quote(path)})" = ${source.length} ] || exit 1`,
    `[ "$digest" = ${quote(`${sha256}  -`)} ] || { echo "received $digest" >&2; exit ${scriptStatus.digestMismatch}; }`,
  ];
  const script = [
    "set -eu",
    enterFolder,
    // The folder must be this user's, so that etcd's user cannot put a link into it.
    `n ${quoteOwnPath(staged)}; [ "$(stat -c %u .)" = "$u" ] || x "$PWD"`,
    `umask 077; mkdir -p -- ${quote(posix.dirname(path))}`,
    ...(here ? [`cp --reflink=auto -- ${quotePath(source.file)} ${quote(path)}`] : receive),
    `[ "$u" != 0 ] || chown -R -- ${quoteAccount(owner)}:${quoteAccount(group)} new`,
    "find . -exec sync -- .. {} +",
  ];
  return {
    intent: `write ${posix.join(staged, path)}`,
    script: script.join("\n"),
    // A slow disk writes 5 MB per second.
    timeoutMs: 120_000 + source.length / 5_000,
    ...(!here && { payload: async () => source }),
  };
}

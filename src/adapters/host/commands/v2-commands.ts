/** The script that adds the keys of the v2 API to a member's restored data. */
import { posix } from "node:path";
import type { HostAction } from "../action.js";
import { scriptStatus, type Command } from "./command.js";
import { enterFolder } from "./enter-folder.js";
import { quote, quoteOwnPath } from "../quote.js";

/** The file is overwritten, so it keeps its owner. No member uses it yet, and a failure leaves the data unfinished. */
export function replaceRaftSnapshot({ data, content }: Extract<HostAction, { do: "replace-raft-snapshot" }>): Command {
  const folder = posix.join(data, "new", "member", "snap");
  const name = quote(`./${content.name}`);
  const script = [
    "set -eu",
    enterFolder,
    `e ${quoteOwnPath(folder)}`,
    `[ -f ${name} ] || { echo ${quote(`etcd's tool has not written ${content.name}`)} >&2; exit 1; }`,
    `dd of=${name} oflag=nofollow conv=nocreat,fsync bs=64K status=none`,
    `received=$(sha256sum < ${name})`,
    `[ "$received" = ${quote(`${content.sha256}  -`)} ] ||`,
    `  { echo "received $received" >&2; exit ${scriptStatus.digestMismatch}; }`,
  ];
  return {
    intent: `add the keys of the v2 API in ${folder}`,
    script: script.join("\n"),
    payload: async () => ({ file: content.file, length: content.length }),
  };
}

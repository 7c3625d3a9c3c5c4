/** Scripts that read, copy and change a member's data. The service user owns it, so no link in it is followed. */
import { posix } from "node:path";
import type { Command } from "./command.js";
import { enterFolder } from "./enter-folder.js";
import { restoreLabels, stage } from "./file-commands.js";
import type { HostAction } from "../host.js";
import { quote, quotePath } from "../quote.js";

type Action<K extends HostAction["do"]> = Extract<HostAction, { do: K }>;

const bytesOf = (file: string, offset: number, length: number): string =>
  `dd if=${quote(file)} iflag=nofollow,nonblock,skip_bytes,count_bytes bs=1M skip=${offset} count=${length} status=none`;

export const listFiles = ({ path, answer }: Action<"list-files">): Command => ({
  intent: `list ${path}`,
  script: [
    `set -eu; [ -d ${quotePath(path)} ] || exit 0`,
    enterFolder,
    `e ${quotePath(path)}; for f in *; do [ ! -f "$f" ] || stat -c "%s %n" -- "$f" || :; done`,
  ].join("\n"),
  answer: (text) =>
    answer(new Map([...text.matchAll(/^(\d+) ([\w.-]+)$/gm)].map(([, size, name = ""]) => [name, Number(size)]))),
});

export const readPart = ({ path, offset, length, answer }: Action<"read-part">): Command => ({
  intent: `read ${path}`,
  script: [enterFolder, `e ${quotePath(posix.dirname(path))}`, bytesOf(posix.basename(path), offset, length)].join(
    "\n",
  ),
  answerBytes: answer,
});

export const copyFolder = ({ path, to }: Action<"copy-folder">): Command => ({
  intent: `copy ${path} to ${to}`,
  script: [
    `[ ! -d ${quotePath(to)} ] || exit 0`,
    stage(posix.dirname(to)),
    `exec 9<.; (e ${quotePath(path)}; cp -a --reflink=auto -- . /proc/self/fd/9/new)`,
    "find new \\( -type f -o -type d \\) -exec sync -- {} +",
    `mv -T -- new ../${quote(posix.basename(to))}; sync -- ..`,
  ].join("\n"),
  timeoutMs: 1_800_000,
});

export function replaceEnd({ path, offset, bytes }: Action<"replace-end">): Command {
  const file = `../${posix.basename(path)}`;
  const script = [
    stage(posix.dirname(path)),
    `{ ${bytesOf(file, 0, offset)}; cat; } > new`,
    `[ "$(stat -c %s new)" = ${offset + bytes.length} ] || { echo "the new file is incomplete" >&2; exit 1; }`,
    '[ "$u" != 0 ] || chown -- "$(stat -c %u:%g ..)" new',
    `sync -- new; mv -fT -- new ${quote(file)}; sync -- ..`,
    restoreLabels(quotePath(path)),
  ];
  return { intent: `replace the end of ${path}`, script: script.join("\n"), payload: async () => bytes };
}

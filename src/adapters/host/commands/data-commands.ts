/** Commands that read, copy and change a member's data. The service user owns it, so no link in it is followed. */
import type { Command } from "./command.ts";
import type { HostAction } from "../host.ts";
import { quote, quoteOwnPath, quotePath } from "../quote.ts";
import { shellScript } from "../shell-script.ts";

type Action<K extends HostAction["do"]> = Extract<HostAction, { do: K }>;

export const listFiles = ({ path, answer }: Action<"list-files">): Command => ({
  intent: `list ${path}`,
  script: shellScript("host/scripts/list-files.sh", [quotePath(path)]),
  answer: (text) =>
    answer(new Map([...text.matchAll(/^(\d+) ([\w.-]+)$/gm)].map(([, size, name = ""]) => [name, Number(size)]))),
});

export const readPart = ({ path, offset, length, answer }: Action<"read-part">): Command => ({
  intent: `read ${path}`,
  script: shellScript("host/scripts/read-part.sh", [quotePath(path), offset, length]),
  mostOutputBytes: length,
  answerBytes: answer,
});

export const searchFiles = ({ path, names, patterns, answer }: Action<"search-files">): Command => ({
  intent: `search ${path}`,
  script: shellScript("host/scripts/search-files.sh", [quotePath(path), ...[patterns.join("\n"), ...names].map(quote)]),
  timeoutMs: 1_800_000,
  answer: (text) => answer(text.trim() === "none"),
});

export const unpackPrograms = ({ program, image, answer }: Action<"unpack-programs">): Command => ({
  intent: `copy etcd out of ${image}`,
  script: shellScript("host/scripts/unpack-programs.sh", [quote(program), quote(image)]),
  answer(text) {
    const directory = /^\/var\/tmp\/quorate-programs-\w+$/m.exec(text)?.[0];
    if (directory !== undefined) answer(directory);
  },
});

export const copyFolder = ({ path, to }: Action<"copy-folder">): Command => ({
  intent: `copy ${path} to ${to}`,
  script: shellScript("host/scripts/copy-folder.sh", [quotePath(path), quotePath(to)]),
  timeoutMs: 1_800_000,
});

export const stageCopy = ({ path, to }: Action<"stage-copy">): Command => ({
  intent: `copy ${path} to ${to}`,
  script: shellScript("host/scripts/stage-copy.sh", [quotePath(path), quoteOwnPath(to)]),
  // The disk that a member leaves is often a slow one, and it is read twice.
  timeoutMs: 7_200_000,
});

export function settleCopy(action: Action<"publish-copy" | "discard-copy">): Command {
  const publishes = action.do === "publish-copy";
  const args = [quoteOwnPath(action.path), quote(publishes ? "publish" : "discard")];
  return {
    intent: publishes ? `put the copy in ${action.path} in place` : `remove the copy in ${action.path}`,
    script: shellScript("host/scripts/settle-copy.sh", args),
  };
}

export function putNote(action: Action<"put-note" | "try-note">): Command {
  const text = action.do === "put-note" ? action.text : undefined;
  const change = text === undefined ? "remove" : "put";
  const args = [quotePath(action.path), quote(action.do === "try-note" ? "try" : change), quote(text ?? "")];
  return { intent: `write ${action.path}`, script: shellScript("host/scripts/put-note.sh", args) };
}

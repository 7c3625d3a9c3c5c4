/** The command that puts a large file of the operator's machine into a folder of staged data. */
import { posix } from "node:path";
import type { HostAction } from "./action.ts";
import type { Command } from "./commands/command.ts";
import { quote, quoteOptionalPath, quoteOwnership, quoteOwnPath, quotePath } from "./quote.ts";
import { shellScript } from "./shell-script.ts";

/** @param here the host is this machine, so nothing is sent */
export function receiveFile(action: Extract<HostAction, { do: "receive-file" }>, here: boolean): Command {
  const { staged, source, sha256 = "" } = action;
  const path = posix.join("new", action.name);
  return {
    intent: `write ${posix.join(staged, path)}`,
    script: shellScript("host/scripts/receive-file.sh", [
      quoteOwnPath(staged),
      quote(path),
      quoteOwnership(action),
      source.length,
      quote(sha256),
      quoteOptionalPath(here ? source.file : undefined),
    ]),
    // A slow disk writes 5 MB per second.
    timeoutMs: 120_000 + source.length / 5_000,
    ...(!here && { payload: async () => source }),
  };
}

export function receiveChanges(action: Extract<HostAction, { do: "receive-changes" }>): Command {
  const { staged, changes, length } = action;
  const path = posix.join("new", action.name);
  return {
    intent: `write ${posix.join(staged, path)}`,
    script: shellScript("host/scripts/receive-changes.sh", [
      quoteOwnPath(staged),
      quote(path),
      quoteOwnership(action),
      length,
      quote(action.sha256),
      quotePath(action.base),
      changes.blockBytes,
      ...changes.runs.map(({ first, count }) => quote(`${first}:${count}`)),
    ]),
    timeoutMs: 120_000 + length / 5_000,
    payload: async () => ({ file: changes.file, length: changes.length }),
    answer: (text) => action.answer(text.trim() === "made"),
  };
}

/** The commands for a work copy. */
import type { Command } from "../commands/command.ts";
import { quote, quoteOwnPath, quotePath } from "../quote.ts";
import { shellScript } from "../shell-script.ts";
import type { HostEtcd, WorkCopyAction } from "./actions.ts";

/** A database of 8 GB on a slow disk. */
const timeoutMs = 1_800_000;

const etcdArguments = ({ version, arch, programs }: HostEtcd): string[] =>
  [version, arch, programs.join("\n")].map(quote);

export function workCopyCommand(action: WorkCopyAction): Command {
  switch (action.do) {
    case "open-work-copy": {
      const { database, stem, name, etcd } = action;
      return {
        intent: `copy ${database}`,
        script: shellScript("host/work-copy/open.sh", [
          quotePath(database),
          quoteOwnPath(stem),
          quote(name),
          ...etcdArguments(etcd),
        ]),
        timeoutMs,
        answer(text) {
          const directory = text.trim();
          if (directory.startsWith(stem) && /^-\w+-\d+$/.test(directory.slice(stem.length))) action.answer(directory);
        },
      };
    }
    case "write-in-work-copy":
      return {
        intent: `write ${action.name} in ${action.directory}`,
        script: shellScript("host/work-copy/write.sh", [
          quoteOwnPath(action.directory),
          quote(`new/member/${action.name}`),
          action.offset / 1024,
          quote(action.sha256),
          quote(action.keepsRest === true ? "keep" : "cut"),
        ]),
        payload: async () => action.content,
      };
    case "replay-in-work-copy":
      return {
        intent: `run a throw-away etcd in ${action.directory}`,
        script: shellScript("host/work-copy/replay.sh", [
          quoteOwnPath(action.directory),
          ...etcdArguments(action.etcd),
          quote(action.record.pattern),
          action.record.offset,
          action.record.length,
          ...action.flags.map(quote),
        ]),
        timeoutMs,
      };
    case "take-work-copy":
      return {
        intent: `move the database in ${action.directory} to ${action.staged}`,
        script: shellScript("host/work-copy/take.sh", [quoteOwnPath(action.directory), quoteOwnPath(action.staged)]),
        timeoutMs,
      };
  }
}

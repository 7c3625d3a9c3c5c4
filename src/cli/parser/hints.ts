/** The next step for a command line that the parser refuses, where it is plain what was meant. */
import type { CommanderError } from "commander";
import { hintForEtcdctl } from "./etcdctl.ts";
import { callOf, type Tree } from "./tree.ts";

export const backupsOrKeys = "`quorate backups` lists the backups, and `quorate keys ls --from BACKUP` the keys of one";

export const logOrLogs = "`quorate logs MEMBER` prints etcd's log, and `quorate log` lists quorate's own runs";

const fileOrFollow = "-f names the cluster file; to follow a log, run `quorate logs MEMBER --follow`";

/** doctor takes a word without a flag for a bundle, so a second directory or host needs its flag again. */
export const repeatFlag = (flag: "--data-dir" | "--ssh"): string =>
  `repeat ${flag} for each ${flag === "--ssh" ? "host" : "directory"}: ${flag} A ${flag} B`;

const askAfterPlan: readonly string[] = [
  "up",
  "undo",
  "upgrade",
  "restart",
  "stop",
  "rebuild",
  "compact",
  "defrag",
  "recover-space",
];

/** @returns undefined when the verb's help is the best next step */
export function hintFor({ code }: CommanderError, { program, command, words }: Tree): string | undefined {
  if (command === undefined) return code === "commander.unknownCommand" ? hintForEtcdctl(...program.args) : undefined;
  const call = callOf(command);
  const has = (flag: string): boolean => words.some((word) => word.split("=")[0] === flag);
  switch (code) {
    case "commander.unknownCommand":
      if (call === "keys")
        return command.args[0] === "list" ? "run `quorate keys ls`" : hintForEtcdctl(...command.args);
      return call === "backup" && command.args[0] === "list" ? backupsOrKeys : undefined;
    case "commander.missingArgument":
      if (call === "logs" && has("-f")) return fileOrFollow;
      return call === "logs" ? logOrLogs : undefined;
    case "commander.optionMissingArgument":
      return call === "logs" && has("-f") ? fileOrFollow : undefined;
    case "commander.unknownOption":
      if (has("--write-out") || (has("-w") && call !== "health"))
        return "of etcdctl's formats, use -w json or -w table";
      if (has("--dry-run") && askAfterPlan.includes(call))
        return "leave out --dry-run and --yes: it prints its plan, and changes nothing unless you agree";
      return call === "logs" && has("--hosts") ? logOrLogs : undefined;
    case "commander.excessArguments": {
      if (call === "backups") return backupsOrKeys;
      const flag = (["--data-dir", "--ssh"] as const).find(has);
      return call === "doctor" && flag !== undefined ? repeatFlag(flag) : undefined;
    }
    default:
      return undefined;
  }
}

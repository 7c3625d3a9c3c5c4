/** A unit that runs its client by a container engine: which of its variables and directories the client gets. Pure. */
import { posix } from "node:path";
import type { Command } from "../flags.ts";
import { valuesOfFlag } from "./etcd-flags.ts";

const engines: ReadonlySet<string> = new Set(["docker", "podman", "nerdctl", "ctr", "rkt"]);

export const runsContainer = ({ arguments: [program = ""] }: Command): boolean => engines.has(posix.basename(program));

/** The command with the variables that reach the client. An option that passes on a whole set is taken to pass all. */
export function asClientSees(command: Command): Command {
  const { arguments: words, environment: outside } = command;
  if (!runsContainer(command)) return command;
  const passesAll = words.some((word) => /^--(?:env-file|env-host|inherit-env)\b/.test(word));
  const environment: Record<string, string> = passesAll ? { ...outside } : {};
  for (const entry of ["e", "env", "set-env"].flatMap((option) => valuesOfFlag(words, option))) {
    const [, name = "", value = outside[name]] = /^([^=]*)(?:=(.*))?$/s.exec(entry) ?? [];
    if (value !== undefined) environment[name] = value;
  }
  return { arguments: words, environment };
}

/** Whether the client has this directory of the host at the same path. Mounts that cannot be read count as having it. */
export function hasDirectory(command: Command, directory: string): boolean {
  const [program = "", ...words] = command.arguments;
  const isUnreadable = posix.basename(program) === "rkt" || words.some((word) => word.startsWith("--volumes-from"));
  if (!runsContainer(command) || isUnreadable) return true;
  const mounts = ["v", "volume", "mount"].flatMap((option) => valuesOfFlag(words, option));
  return mounts.some((mount) => {
    const [source, target] = (mount.match(/\/[^:,]*/g) ?? []).map((path) => posix.resolve(path));
    return source !== undefined && source === target && `${directory}/`.startsWith(`${source}/`);
  });
}

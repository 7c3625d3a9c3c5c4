/** What systemd and a shell would make of a unit's command, for a member that has no process to show it. Pure. */
import { expanded, splitWords, type Started } from "../../adapters/host/supervisors/systemd/unit-file.js";

/** The files that have the values of `%m` and `%H` (systemd.unit(5), "Specifiers"). */
export const specifierFiles = { machineId: "/etc/machine-id", hostName: "/proc/sys/kernel/hostname" } as const;

/** @param texts content of the host's files, by path @returns values by letter */
export function hostSpecifiers(texts: Readonly<Record<string, string>>): Record<string, string> {
  const machineId = texts[specifierFiles.machineId]?.trim();
  const hostName = texts[specifierFiles.hostName]?.trim();
  return {
    ...(machineId !== undefined && { m: machineId }),
    ...(hostName !== undefined && { H: hostName, l: hostName.replace(/\..*/, "") }),
  };
}

/** Assignments for Go's runtime and `exec` before the program, as in `GOMAXPROCS=$(nproc) /usr/bin/etcd`. */
const prefix = /^\s*(?:GO[A-Z]+=(?:\$\([^()]*\)|[^\s$`]*)\s+)*(?:exec\s+)?/;

/** The command inside `sh -c`, if it is a single one that computes nothing; otherwise the words as they are. */
export function withoutShell({ arguments: words, environment }: Started): readonly string[] {
  const [program = "", option, script, ...rest] = words;
  if (!/(^|\/)(ba|da)?sh$/.test(program) || option !== "-c" || script === undefined || rest.length > 0) return words;
  const command = script.replace(prefix, "");
  if (/[;&|<>()`]/.test(command)) return words;
  const inner = splitWords(command).flatMap((word) => expanded(word, environment, () => undefined));
  return inner.some((word) => word.includes("$")) ? words : inner;
}

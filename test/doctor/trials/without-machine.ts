/** Prepares a bundle for being kept in the project. */
import { readFileSync } from "node:fs";

/** The checkout's path, this run's control group and the machine's IDs are not evidence. Judges only ask whether two IDs are the same. */
export function withoutMachine(bundle: string): string {
  const ids: string[] = [];
  const groups = readFileSync("/proc/self/cgroup", "utf8").match(/(?<=:\/)[\w.-]+(?=\/)/g) ?? [];
  return groups
    .reduce((text, group) => text.replaceAll(new RegExp(`/${group}/[\\w.-]+`, "g"), "/tests"), bundle)
    .replaceAll(/(?<![\w.-])(?:\/[\w.-]+)+?(?=\/(?:\.cache|dist)\/)/g, "/quorate")
    .replaceAll(/(?<="machineId":")[^"]*/g, (id) => `machine ${ids.includes(id) ? ids.indexOf(id) + 1 : ids.push(id)}`);
}

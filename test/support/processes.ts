/** What /proc says about this machine's processes. A process may end at any time, and then has no files. */
import { readdirSync, readFileSync } from "node:fs";
import { until } from "./until.ts";

/** @returns "" when the process has ended */
export function fileOfProcess(pid: number, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, "utf8");
  } catch {
    return "";
  }
}

/** A zombie has no arguments. */
export const argumentsOf = (pid: number): string[] => fileOfProcess(pid, "cmdline").split("\0").filter(Boolean);

/** The fields of `stat`, from the state on. */
export const statOf = (pid: number): string[] => fileOfProcess(pid, "stat").split(") ").at(-1)?.split(" ") ?? [];

/** When a process was started, in clock ticks since the machine booted; undefined when there is none of this pid. */
export function startOf(pid: number): string | undefined {
  const fields = statOf(pid);
  return fields[0] === "Z" ? undefined : fields[19];
}

/** True when this process runs and has the word as an argument, which is checked because PIDs are reused. */
export function isProcess(pid: number, word: string): boolean {
  const words = argumentsOf(pid);
  // During exec, a process has no command line for a moment.
  return startOf(pid) !== undefined && (words.length === 0 || words.includes(word));
}

export const childrenOf = (pid: number): number[] =>
  fileOfProcess(pid, `task/${pid}/children`).split(" ").filter(Boolean).map(Number);

/** The other processes of which one argument is accepted. */
export const pidsWhere = (accepts: (word: string) => boolean): number[] =>
  readdirSync("/proc")
    .map(Number)
    .filter((pid) => Number.isInteger(pid) && pid !== process.pid && pid !== process.ppid)
    .filter((pid) => argumentsOf(pid).some(accepts));

export const pidsWith = (argument: string): number[] => pidsWhere((word) => word === argument);

/** One that has ended by itself is no error. */
export function sendSignal(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ESRCH") throw error;
  }
}

/** Ends these processes, and waits until all their threads have ended and so have freed their ports. */
export async function endProcesses(pids: readonly number[], signal: NodeJS.Signals = "SIGKILL"): Promise<void> {
  for (const pid of pids) sendSignal(pid, signal);
  const threadsOf = (pid: number): number => Number(statOf(pid)[17] ?? 0);
  await until(() => pids.every((pid) => startOf(pid) === undefined && threadsOf(pid) <= 1));
}

/** Kills every other process of which an argument names a path in this folder. */
export const endProcessesIn = (folder: string): Promise<void> =>
  endProcesses(pidsWhere((word) => word.includes(`${folder}/`)));

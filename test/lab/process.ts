import { readdirSync, readFileSync } from "node:fs";
import { report } from "../runner/report.ts";
import { until } from "./execute.ts";

/** When a process was started, in clock ticks since the machine booted; undefined when there is none of this pid. */
export function startOf(pid: number): string | undefined {
  try {
    const fields = readFileSync(`/proc/${pid}/stat`, "utf8");
    const [state, , ...rest] = fields.slice(fields.lastIndexOf(")") + 2).split(" ");
    return state === "Z" ? undefined : rest[17];
  } catch {
    return undefined;
  }
}

/** True when this process runs and has the word as an argument, which is checked because PIDs are reused. */
export function isProcess(pid: number, word: string): boolean {
  try {
    const commandLine = readFileSync(`/proc/${pid}/cmdline`, "utf8");
    // During exec, a process has no command line for a moment.
    return startOf(pid) !== undefined && (commandLine === "" || commandLine.split("\0").includes(word));
  } catch {
    return false;
  }
}

/** Children of a process. */
export function childrenOf(pid: number): readonly number[] {
  try {
    return readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").trim().split(" ").filter(Boolean).map(Number);
  } catch {
    return [];
  }
}

function descendantsOf(pid: number): number[] {
  try {
    const lists = readdirSync(`/proc/${pid}/task`).map((task) => readFileSync(`/proc/${pid}/task/${task}/children`));
    const children = lists.join(" ").split(" ").filter(Boolean).map(Number);
    return [...children, ...children.flatMap(descendantsOf)];
  } catch {
    return [];
  }
}

/** Of a process and of the children that it has waited for; 0 when it has ended. */
function cpuSecondsOf(pid: number): number {
  const ticksPerSecond = 100;
  try {
    const fields = readFileSync(`/proc/${pid}/stat`, "utf8");
    const ticks = fields
      .slice(fields.lastIndexOf(")") + 2)
      .split(" ")
      .slice(11, 15);
    return ticks.reduce((sum, one) => sum + Number(one), 0) / ticksPerSecond;
  } catch {
    return 0;
  }
}

/**
 * Kill all processes of a host at once, as a power loss does. nspawn then cleans up and ends; it is killed only if it
 * does not end.
 */
export async function killHost(nspawn: number, machine: string): Promise<void> {
  if (!isProcess(nspawn, machine)) return;
  // Only the time of the host's first process, and of those that it has waited for, goes to nspawn.
  const killed = childrenOf(nspawn).flatMap(descendantsOf);
  report({ kind: "cpu of host", seconds: killed.reduce((sum, pid) => sum + cpuSecondsOf(pid), 0) });
  for (const pid of childrenOf(nspawn)) signal(pid);
  const gone = (): boolean => !isProcess(nspawn, machine);
  await until(`${machine} to end`, 3_000, gone).catch(async () => {
    signal(nspawn);
    await until(`${machine} to be killed`, 5_000, gone);
  });
}

function signal(pid: number): void {
  try {
    process.kill(pid, "SIGKILL");
  } catch {
    // the process has already ended
  }
}

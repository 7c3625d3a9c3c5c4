/** Ends a host of the lab, and reports the processor time that it has used. */
import { readdirSync, readFileSync } from "node:fs";
import { report } from "../runner/report.ts";
import { until } from "./execute.ts";
import { childrenOf, isProcess, sendSignal, statOf } from "../support/processes.ts";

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
  const ticks = statOf(pid).slice(11, 15);
  return ticks.reduce((sum, one) => sum + Number(one), 0) / ticksPerSecond;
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
  for (const pid of childrenOf(nspawn)) sendSignal(pid, "SIGKILL");
  const gone = (): boolean => !isProcess(nspawn, machine);
  await until(`${machine} to end`, 3_000, gone).catch(async () => {
    sendSignal(nspawn, "SIGKILL");
    await until(`${machine} to be killed`, 5_000, gone);
  });
}

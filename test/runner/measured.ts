/** Runs the process of a job to its end, and measures it. */
import { spawn } from "node:child_process";
import { closeSync, existsSync, openSync, readFileSync, statSync } from "node:fs";
import { project } from "../lab/folders.ts";
import type { Duration } from "./durations.ts";
import type { Isolate } from "./namespaces.ts";
import type { Exit } from "./results.ts";

export interface Command {
  readonly argv: readonly string[];
  /** Added to the own variables; undefined removes one. */
  readonly env: NodeJS.ProcessEnv;
  readonly isolate: Isolate | undefined;
  /** Gets all output. */
  readonly log: string;
  /** A file that grows while the job makes progress. */
  readonly report: string;
}

export interface Measured extends Duration {
  readonly exit: Exit;
}

/** Longer than the timeout of any test, so only a vitest that hangs itself is killed. */
const stallMs = 45 * 60_000;

/** bash knows the CPU time of all processes that it has waited for, and of theirs. */
const timed = ["bash", "--norc", "-c", '"${@:2}"; code=$?; times > "$1"; exit $code', "bash"];

const running = new Set<number>();

function killGroup(pid: number): void {
  try {
    process.kill(-pid, "SIGKILL");
  } catch {
    // It has already exited.
  }
}

export function killRunning(): void {
  for (const pid of running) killGroup(pid);
}

export async function runMeasured({ argv, env, isolate, log, report }: Command): Promise<Measured> {
  const times = `${report}.times`;
  const command = [...timed, times, ...argv];
  const [program = "", ...args] = isolate?.(command) ?? command;
  const output = openSync(log, "w");
  const begin = performance.now();
  const child = spawn(program, args, {
    cwd: project,
    stdio: ["ignore", output, output],
    env: { ...process.env, ...env },
    detached: true,
  });
  closeSync(output);
  const ended = new Promise<number | null>((resolve, reject) => child.once("error", reject).once("exit", resolve));
  const { pid } = child;
  if (pid !== undefined) running.add(pid);

  let hasStalled = false;
  const began = Date.now();
  const watch = setInterval(() => {
    const progressAt = statSync(report, { throwIfNoEntry: false })?.mtimeMs ?? began;
    if (pid === undefined || Date.now() - progressAt < stallMs) return;
    hasStalled = true;
    killGroup(pid);
  }, 10_000);
  try {
    const exit = (await ended) === 0 ? "ok" : "failed";
    return {
      exit: hasStalled ? "stalled" : exit,
      wallSeconds: (performance.now() - begin) / 1_000,
      cpuSeconds: existsSync(times) ? secondsIn(readFileSync(times, "utf8")) : 0,
    };
  } finally {
    clearInterval(watch);
    if (pid !== undefined) running.delete(pid);
  }
}

/** @param times such as "0m0.004s 0m0.001s\n1m2.500s 0m9.100s" */
function secondsIn(times: string): number {
  const parts = [...times.matchAll(/(\d+)m(\d+)[.,](\d+)s/g)];
  return parts.reduce((sum, [, minutes, whole, part]) => sum + 60 * Number(minutes) + Number(`${whole}.${part}`), 0);
}

/** The wall time, the processor time and the peak memory of whole processes. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { execute, type ExecuteOptions } from "../test/lab/execute.ts";
import { main } from "./measured-build.ts";
import { peakMegabytes, reportingMemory } from "./peak-memory.ts";

export interface Usage {
  readonly wallMs: number;
  /** With that of its threads and children. */
  readonly cpuMs: number;
  /** Known only for quorate. */
  readonly peakMegabytes: number;
}

export const quorateCommand = (...args: readonly string[]): string[] => [
  process.execPath,
  ...reportingMemory,
  main,
  ...args,
];

/**
 * Runs a command, whose output goes to the file `output` in its directory.
 * @param mostCode the highest exit code that is no failure
 * @throws Error when it fails
 */
export async function usageOf(argv: readonly string[], options: ExecuteOptions, mostCode = 0): Promise<Usage> {
  const script = 'TIMEFORMAT="cpu %3U %3S"; time "$@" >output';
  const env = { ...options.env, LC_NUMERIC: "C" };
  const { code, stderr, took } = await execute(["bash", "-c", script, "-", ...argv], {
    timeout: 600_000,
    ...options,
    env,
  });
  if (code > mostCode) {
    const printed = readFileSync(join(options.cwd ?? "", "output"), "utf8").slice(-2_000);
    throw new Error(`${argv.join(" ")} ended with ${code}\n${printed}${stderr}`);
  }
  const [, user, system] = /^cpu (\S+) (\S+)$/m.exec(stderr) ?? [];
  return { wallMs: took, cpuMs: 1000 * (Number(user) + Number(system)), peakMegabytes: peakMegabytes(stderr) };
}

/** Linux reports processor time in hundredths of a second. */
const msPerTick = 10;

/** The processor time that a running process has used so far. */
export function cpuMsOf(pid: number): number {
  const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
  const [user, system] = stat
    .slice(stat.lastIndexOf(") ") + 2)
    .split(" ")
    .slice(11);
  return msPerTick * (Number(user) + Number(system));
}

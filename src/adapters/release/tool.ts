/** Runs a program of this machine (apt-get, dpkg-deb, go, a fetched etcd) and returns its whole output. */
import type { Readable } from "node:stream";
import { spawn, type ChildProcessByStdio } from "node:child_process";

export interface ToolResult {
  /** Exit status; undefined when the program could not be started or was ended. */
  readonly code: number | undefined;
  readonly stdout: string;
  readonly stderr: string;
  /** Why there is no exit status: ENOENT, EACCES …, the name of a signal, "timeout", or too much output. */
  readonly trouble: string | undefined;
}

export interface ToolOptions {
  readonly cwd?: string;
  readonly environment: NodeJS.ProcessEnv;
  /** Milliseconds after which the program is ended. */
  readonly timeoutMs: number;
}

/** Bytes of stdout and stderr together at which a program is ended. */
const mostOutput = 16 << 20;

/** Never rejects: failures are in the result. Output is limited to 16 MiB; the program's messages are in English. */
export async function runTool(program: string, argv: readonly string[], options: ToolOptions): Promise<ToolResult> {
  const result = await runOnce(program, argv, options);
  // Start the program again after Ctrl-C: it also reaches a new program that has no process group of its own yet.
  return result.trouble === "SIGINT" ? runOnce(program, argv, options) : result;
}

async function runOnce(program: string, argv: readonly string[], options: ToolOptions): Promise<ToolResult> {
  const { cwd, environment, timeoutMs } = options;
  const env = { ...environment, LC_ALL: "C.UTF-8", LANGUAGE: "en" };
  try {
    const child = spawnInOwnGroup(program, argv, { ...(cwd === undefined ? {} : { cwd }), env });
    return await resultOf(child, timeoutMs);
  } catch (error) {
    // Some reasons why a program cannot be started are thrown, the others are reported as events.
    return { code: undefined, stdout: "", stderr: "", trouble: reasonOf(error as NodeJS.ErrnoException) };
  }
}

const reasonOf = ({ code, message }: NodeJS.ErrnoException): string => code ?? message;

function resultOf(child: Program, timeoutMs: number): Promise<ToolResult> {
  return new Promise((resolve) => {
    let trouble: string | undefined;
    let size = 0;
    const end = (why: string): void => {
      trouble ??= why;
      endGroup(child);
    };
    const timer = setTimeout(end, timeoutMs, "timeout");
    const output = (stream: Readable): Buffer[] => {
      const chunks: Buffer[] = [];
      stream.on("data", (chunk: Buffer) => {
        size += chunk.length;
        if (size > mostOutput) end("more than 16 MiB of output");
        else chunks.push(chunk);
      });
      return chunks;
    };
    const [stdout, stderr] = [output(child.stdout), output(child.stderr)];
    const text = (chunks: readonly Buffer[]): string => Buffer.concat(chunks).toString();
    child.once("error", (error) => (trouble = reasonOf(error)));
    child.once("close", (code, signal) => {
      clearTimeout(timer);
      const ended = trouble ?? signal ?? undefined;
      const status = ended === undefined && code !== null ? code : undefined;
      resolve({ code: status, stdout: text(stdout), stderr: text(stderr), trouble: ended });
    });
  });
}

/** What went wrong, on one line: the program's last lines on stderr, or why it could not run. */
export function troubleOf(program: string, result: ToolResult): string {
  if (result.trouble === "ENOENT") return `${program} is not installed`;
  if (result.trouble === "timeout") return `${program} timed out`;
  const said = result.stderr
    .trim()
    .split("\n")
    .filter((line) => line.trim() !== "" && !line.startsWith("W:"));
  const last = said.slice(-2).join(" ").slice(0, 400);
  return `${program} failed (${result.trouble ?? `exit ${result.code}`})${last === "" ? "" : `: ${last}`}`;
}

/**
 * A program in its own process group. So Ctrl-C in a terminal reaches only quorate, which may let the current stage
 * finish. The programs are ended when quorate ends, unless SIGKILL ends it.
 */
type Program = ChildProcessByStdio<null, Readable, Readable>;

const running = new Set<Program>();
const interrupts = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/** Like spawn, without standard input. */
function spawnInOwnGroup(
  program: string,
  argv: readonly string[],
  options: { readonly cwd?: string; readonly env: NodeJS.ProcessEnv },
): Program {
  // Listen first: a signal that arrives while the program starts must end it too.
  if (running.size === 0) listenForSignals();
  try {
    const child = spawn(program, argv, { ...options, detached: true, stdio: ["ignore", "pipe", "pipe"] });
    if (child.pid !== undefined) running.add(child);
    child.once("exit", () => {
      running.delete(child);
      if (running.size === 0) stopListening();
    });
    return child;
  } finally {
    if (running.size === 0) stopListening();
  }
}

/** Ends the program and its children; does nothing when the program has ended. */
function endGroup({ pid }: Program): void {
  if (pid === undefined) return;
  try {
    process.kill(-pid, "SIGTERM");
  } catch {
    // The program has already ended.
  }
}

const endAll = (): void => running.forEach(endGroup);

/** If there are other listeners, they handle the signal. Otherwise it ends the programs and then this process. */
function interrupted(signal: NodeJS.Signals): void {
  if (process.listenerCount(signal) > 1) return;
  endAll();
  stopListening();
  process.kill(process.pid, signal);
}

function listenForSignals(): void {
  process.on("exit", endAll);
  for (const signal of interrupts) process.on(signal, interrupted);
}

function stopListening(): void {
  process.off("exit", endAll);
  for (const signal of interrupts) process.off(signal, interrupted);
}

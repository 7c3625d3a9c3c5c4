/**
 * Runs a program of this machine (apt-get, dpkg-deb, go, a fetched etcd) and returns its whole output. It gets its own
 * process group, so Ctrl-C in a terminal reaches only quorate, which may let the current stage finish. The group is
 * ended here, at the timeout and with quorate: execa 9 signals only the program, and no detached one at an exit.
 */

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

/** Bytes of stdout, or of stderr, at which a program is ended. */
const mostOutput = 16 << 20;

/** Never rejects: failures are in the result. Output is limited to 16 MiB; the program's messages are in English. */
export async function runTool(program: string, argv: readonly string[], options: ToolOptions): Promise<ToolResult> {
  const result = await runOnce(program, argv, options);
  // Start the program again after Ctrl-C: it also reaches a new program that has no process group of its own yet.
  return result.trouble === "SIGINT" ? runOnce(program, argv, options) : result;
}

async function runOnce(program: string, argv: readonly string[], options: ToolOptions): Promise<ToolResult> {
  const { cwd, environment, timeoutMs } = options;
  const [{ execa }, { onExit }] = await Promise.all([import("execa"), import("signal-exit")]);
  let pid: number | undefined;
  // Listen first: a signal that arrives while the program starts must end it too.
  const stopListening = onExit(() => endGroup(pid));
  let timer: NodeJS.Timeout | undefined;
  try {
    const running = execa(program, argv, {
      ...(cwd !== undefined && { cwd }),
      env: { ...environment, LC_ALL: "C.UTF-8", LANGUAGE: "en" },
      extendEnv: false,
      detached: true,
      stdin: "ignore",
      timeout: timeoutMs,
      maxBuffer: mostOutput,
      stripFinalNewline: false,
      // Its errors quote the command and the output, which may be secret.
      reject: false,
      verbose: "none",
    });
    pid = running.pid;
    timer = setTimeout(endGroup, timeoutMs, pid);
    const ended = await running;
    const { exitCode, isMaxBuffer, timedOut, code, signal } = ended;
    // Despite its types, execa has no output for some programs that it could not start.
    const output: { stdout?: string; stderr?: string } = ended;
    const { stdout = "", stderr = "" } = output;
    if (isMaxBuffer) {
      endGroup(pid);
      // Its last message is only that its output was closed.
      return { code: undefined, stdout, stderr: "", trouble: "more than 16 MiB of output" };
    }
    const trouble = timedOut ? "timeout" : (code ?? signal);
    return { code: trouble === undefined ? exitCode : undefined, stdout, stderr, trouble };
  } finally {
    clearTimeout(timer);
    stopListening();
  }
}

function endGroup(pid: number | undefined): void {
  try {
    if (pid !== undefined) process.kill(-pid, "SIGTERM");
  } catch {
    // The program and its children have already ended.
  }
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

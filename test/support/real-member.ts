/** A real etcd process for tests. */
import { spawn, type ChildProcess } from "node:child_process";
import { openSync, closeSync, readdirSync, readFileSync } from "node:fs";
import { until } from "./until.ts";

export interface RealMemberOptions {
  readonly name: string;
  readonly binary: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly clientUrl: string;
  readonly peerUrl: string;
  readonly dataDir: string;
  readonly logFile: string;
}

/** Running processes, which are killed when the test process exits. */
const running = new Set<ChildProcess>();
process.once("exit", () => {
  for (const child of running) child.kill("SIGKILL");
});

export class RealMember {
  readonly name: string;
  readonly clientUrl: string;
  readonly peerUrl: string;
  readonly dataDir: string;
  readonly logFile: string;
  readonly #options: RealMemberOptions;
  #child: ChildProcess | undefined;
  #ended: Promise<void> = Promise.resolve();

  constructor(options: RealMemberOptions) {
    this.#options = options;
    this.name = options.name;
    this.clientUrl = options.clientUrl;
    this.peerUrl = options.peerUrl;
    this.dataDir = options.dataDir;
    this.logFile = options.logFile;
  }

  /** undefined while no process runs. */
  get pid(): number | undefined {
    return this.#child?.pid;
  }

  /** Starts the process, and does not wait until it serves. Extra arguments come last and override earlier ones. */
  start(extra: readonly string[] = []): void {
    if (this.#child !== undefined) throw new Error(`${this.name} is already running`);
    const log = openSync(this.logFile, "a");
    const { binary, args, env } = this.#options;
    const child = spawn(binary, [...args, ...extra], {
      stdio: ["ignore", log, log],
      env: { PATH: "/usr/bin:/bin", ...env },
    });
    closeSync(log);
    running.add(child);
    this.#child = child;
    this.#ended = new Promise((resolve) => {
      const over = (): void => {
        running.delete(child);
        if (this.#child === child) this.#child = undefined;
        resolve();
      };
      child.once("exit", over);
      child.once("error", over);
    });
  }

  /**
   * Pauses the process: its connections stay open, but it does not respond. Resolves when every thread has stopped,
   * because on a busy machine a thread may continue for a while after the signal.
   */
  async pause(): Promise<void> {
    const { pid } = this;
    if (pid === undefined) throw new Error(`${this.name} is not running`);
    process.kill(pid, "SIGSTOP");
    await until(() => readdirSync(`/proc/${pid}/task`).every((thread) => stateOf(pid, thread) === "T"));
  }

  resume(): void {
    this.#child?.kill("SIGCONT");
  }

  /** Sends SIGTERM, and SIGKILL after ten seconds. Resolves when the process has exited. */
  async stop(): Promise<void> {
    const child = this.#child;
    child?.kill("SIGCONT");
    child?.kill("SIGTERM");
    const timer = setTimeout(() => child?.kill("SIGKILL"), 10_000);
    await this.#ended;
    clearTimeout(timer);
  }

  /** Sends SIGKILL. Resolves when the process has exited. */
  async kill(): Promise<void> {
    this.#child?.kill("SIGKILL");
    await this.#ended;
  }

  /** The last lines of the log, for error messages. */
  lastLog(lines = 8): string {
    return readFileSync(this.logFile, "utf8").trimEnd().split("\n").slice(-lines).join("\n");
  }
}

/** The state of a thread as one letter; see proc(5). It follows the name, which may contain any character. */
function stateOf(pid: number, thread: string): string | undefined {
  const line = readFileSync(`/proc/${pid}/task/${thread}/stat`, "utf8");
  return line.slice(line.lastIndexOf(")") + 2)[0];
}

import { spawn } from "node:child_process";
import type { Ended } from "../support/ended.ts";

export interface ExecuteOptions {
  /** Added to those of this process; `undefined` takes one out. */
  readonly env?: Readonly<NodeJS.ProcessEnv>;
  readonly cwd?: string;
  /** Written to the command's standard input, which is then closed. */
  readonly input?: string;
  /** Milliseconds until the command is killed; default two minutes. */
  readonly timeout?: number;
}

/** `code` is 255 when a signal has ended the command. */
export interface Timed extends Ended {
  /** Whole duration in milliseconds. */
  readonly took: number;
}

/**
 * Run a command and wait for its end. Any exit status is accepted. @throws Error when it cannot be started.
 */
export function execute(argv: readonly string[], options: ExecuteOptions = {}): Promise<Timed> {
  const [command, ...rest] = argv;
  if (command === undefined) throw new Error("execute needs a command");
  const begin = performance.now();
  return new Promise((resolve, reject) => {
    const child = spawn(command, rest, { env: { ...process.env, ...options.env }, cwd: options.cwd, stdio: "pipe" });
    const out: Buffer[] = [];
    const err: Buffer[] = [];
    child.stdout.on("data", (chunk: Buffer) => out.push(chunk));
    child.stderr.on("data", (chunk: Buffer) => err.push(chunk));
    child.stdin.on("error", () => undefined); // a command may end before it has read everything
    child.stdin.end(options.input ?? "");
    const timer = setTimeout(() => {
      child.kill("SIGKILL");
      // What it has started may hold the pipes open, as the command of nsenter does.
      child.stdout.destroy();
      child.stderr.destroy();
    }, options.timeout ?? 120_000);
    child.on("error", reject);
    child.on("close", (code) => {
      clearTimeout(timer);
      const text = (chunks: Buffer[]): string => Buffer.concat(chunks).toString("utf8");
      resolve({ code: code ?? 255, stdout: text(out), stderr: text(err), took: performance.now() - begin });
    });
  });
}

/** Run a command that must succeed. @returns its standard output. @throws Error with everything that it printed. */
export async function must(argv: readonly string[], options: ExecuteOptions = {}): Promise<string> {
  const ended = await execute(argv, options);
  if (ended.code === 0) return ended.stdout;
  throw new Error(`\`${argv.join(" ")}\` ended with ${ended.code}\n${ended.stdout}${ended.stderr}`);
}

/** Poll until the condition is true. @throws Error that names the condition, after `limit` milliseconds. */
export async function until(what: string, limit: number, ask: () => boolean | Promise<boolean>): Promise<void> {
  const end = Date.now() + limit;
  while (!(await ask())) {
    if (Date.now() > end) throw new Error(`timed out after ${limit} ms waiting for ${what}`);
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}

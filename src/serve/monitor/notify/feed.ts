/** One run of a program that takes a notification, within a timeout. Errors contain no argument. */
import { spawn } from "node:child_process";
import type { MonitorOptions } from "../monitor.ts";

const timeoutMs = 15_000;

/** Runs a program without a shell. @throws Error unless it ends with 0 */
export const feed = (
  [program = "", ...words]: readonly string[],
  input: string,
  { cwd, env }: Pick<MonitorOptions, "cwd" | "env">,
): Promise<void> =>
  new Promise((resolve, reject) => {
    const limit = { signal: AbortSignal.timeout(timeoutMs), killSignal: "SIGKILL" } as const;
    const child = spawn(program, words, { cwd, env, stdio: ["pipe", "ignore", "inherit"], ...limit });
    child.on("error", (error) =>
      reject(limit.signal.aborted ? new Error(`it did not end within ${timeoutMs / 1000} s`) : error),
    );
    child.on("exit", (code, signal) => (code === 0 ? resolve() : reject(new Error(`it ended with ${code ?? signal}`))));
    // A program need not read its input.
    child.stdin.on("error", () => undefined).end(input);
  });

/** One request, or one run of a program, within a timeout. Errors contain neither the URL nor the arguments. */
import { spawn } from "node:child_process";
import { request as http } from "node:http";
import { request as https } from "node:https";
import type { MonitorOptions } from "../monitor.js";

const timeoutMs = 15_000;

/** POST with `json`, otherwise GET. Redirects are not followed. @throws Error unless the status is 2xx */
export const requestUrl = (url: string, json?: string): Promise<void> =>
  new Promise((resolve, reject) => {
    const post = json !== undefined && { method: "POST", headers: { "content-type": "application/json" } };
    const signal = AbortSignal.timeout(timeoutMs);
    const request = new URL(url).protocol === "https:" ? https : http;
    const sent = request(url, { ...post, signal, agent: false }, (response) => {
      const status = response.statusCode ?? 0;
      response.destroy();
      if (status >= 200 && status < 300) resolve();
      else reject(new Error(`HTTP status ${status}`));
    });
    sent.on("error", ({ code }: NodeJS.ErrnoException) =>
      reject(new Error(signal.aborted ? `no answer within ${timeoutMs / 1000} s` : code)),
    );
    sent.setHeader("user-agent", "quorate").end(json);
  });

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

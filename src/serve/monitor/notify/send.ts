/** One request, or one run of a program, within a timeout. Errors contain neither the URL nor the arguments. */
import { spawn } from "node:child_process";
import type { Environment } from "../../../adapters/http/proxies.js";
import { reasonOf, sendRequest, type HttpRequest } from "../../../adapters/http/request.js";
import type { MonitorOptions } from "../monitor.js";

const timeoutMs = 15_000;

/** POST with `json`, otherwise GET. Redirects are not followed. @throws Error unless the status is 2xx */
export async function requestUrl(url: string, environment: Environment, json?: string): Promise<void> {
  const request: HttpRequest = {
    url,
    environment,
    timeoutMs,
    timeoutMessage: `no answer within ${timeoutMs / 1000} s`,
    ...(json !== undefined && { body: json, headers: { "content-type": "application/json" } }),
  };
  const status = await sendRequest(request, ({ statusCode }) => statusCode).catch((error: unknown) => {
    throw new Error(reasonOf(error, url, environment));
  });
  if (status >= 300) throw new Error(`HTTP status ${status}`);
}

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

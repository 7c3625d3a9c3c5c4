/** The built `quorate serve` as a process, and plain HTTP requests to it. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import * as http from "node:http";
import * as https from "node:https";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import type { LocalOperator } from "../cli/quorate.ts";
import { until } from "../support/until.ts";

export function startServe(
  { main, folder, env }: Pick<LocalOperator, "main" | "folder" | "env">,
  args: readonly string[],
  more: object = {},
) {
  // In its own session, as a service is. Linux shares the CPU by session, and that of the tests has many busy processes.
  const options = { cwd: folder, env: { ...env, ...more }, detached: true };
  const child = spawn(process.execPath, [main, "serve", ...args], options);
  const ended = once(child, "close");
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (part) => (output += part));
  return {
    child,
    output: (): string => output,
    async printed(words: string): Promise<void> {
      await until(() => output.includes(words) || child.exitCode !== null).catch(() => undefined);
      if (!output.includes(words)) throw new Error(`expected "${words}" in:\n${output}`);
    },
    /** @returns the exit code */
    async end(signal: NodeJS.Signals = "SIGKILL"): Promise<unknown> {
      child.kill(signal);
      return (await ended)[0];
    },
  };
}

export const tokenIn = (folder: string, user: string): string =>
  readFileSync(join(folder, ".quorate/_serve/tokens", user), "utf8").trim();

export interface Asking extends Pick<https.RequestOptions, "method" | "ca" | "path"> {
  readonly token?: string | undefined;
  /** Sent as JSON, by POST. */
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
}

/** Unlike fetch, this sends any header and any path. Of an event stream it returns the first event. */
export async function ask(url: string, { token, body, headers, ...rest }: Asking = {}) {
  const all = { "content-type": "application/json", ...(token && { authorization: `Bearer ${token}` }), ...headers };
  const options = { method: body === undefined ? "GET" : "POST", headers: all, agent: false, ...rest };
  const request = (url.startsWith("https") ? https : http).request(url, options).end(JSON.stringify(body));
  const [response] = (await once(request, "response")) as [http.IncomingMessage];
  const isStream = response.headers["content-type"] === "text/event-stream";
  let answer = isStream ? "" : await text(response);
  if (isStream) for await (const part of response) if ((answer += part).includes("\n\n")) break;
  // A reader that is late gets several events at once.
  if (isStream) answer = answer.slice(0, answer.indexOf("\n\n") + 2);
  return { status: response.statusCode, headers: response.headers, text: answer.replace(/^data: /, "") };
}

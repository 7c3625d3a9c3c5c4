/** Uses a real `quorate serve` through the routes of its page. */
import { once } from "node:events";
import { get, type IncomingMessage } from "node:http";
import { createInterface } from "node:readline";
import type { Update } from "../src/serve/web/protocol.ts";
import { freePorts } from "../test/support/free-ports.ts";
import { ask, startServe, tokenIn } from "../test/web/served.ts";
import { cache, type LocalCluster } from "./local-cluster.ts";
import { main } from "./measured-build.ts";

const longestMs = 300_000;

export type Shows = (shown: Partial<Update>) => boolean;

export interface Page {
  /** Resolves once the page shows that. */
  until(shows: Shows): Promise<void>;
  /** Asks for the plan of an action, confirms it, and waits for the end of its run. */
  run(action: string): Promise<void>;
}

const hasEnded: Shows = ({ run }) => run?.outcome !== undefined && run.outcome !== "running";

export async function withPage<T>(cluster: LocalCluster, work: (page: Page) => Promise<T>): Promise<T> {
  const [port] = await freePorts(1);
  const api = `http://127.0.0.1:${port}/api`;
  const env = { ...process.env, QUORATE_CACHE: cache, NO_COLOR: "1" };
  const serving = startServe({ main, folder: cluster.folder, env }, ["--listen", `${port}`]);
  try {
    await serving.printed("healthy");
    const token = tokenIn(cluster.folder, "operator");
    async function post(route: string, body: object): Promise<Readonly<Record<string, string>>> {
      const { status, text } = await ask(`${api}/clusters/bench/${route}`, { token, body });
      if (status !== 200 && status !== 202) throw new Error(`${route} was answered with ${status}: ${text}`);
      return JSON.parse(text) as Record<string, string>;
    }
    return await work({
      until: (shows) => follow(`${api}/events/bench`, token, shows),
      async run(action) {
        const { digest } = await post(`${action}/plan`, {});
        const { run } = await post(action, { digest, name: "bench" });
        await follow(`${api}/events/bench/${run}`, token, hasEnded);
      },
    });
  } finally {
    await serving.end("SIGTERM");
  }
}

/** Reads the events as the page does: each has the parts that have changed. */
async function follow(url: string, token: string, shows: Shows): Promise<void> {
  const headers = { authorization: `Bearer ${token}` };
  const request = get(url, { headers, signal: AbortSignal.timeout(longestMs) });
  const [response] = (await once(request, "response")) as [IncomingMessage];
  let shown: Partial<Update> = {};
  try {
    for await (const line of createInterface({ input: response })) {
      if (!line.startsWith("data: ")) continue;
      shown = { ...shown, ...(JSON.parse(line.slice("data: ".length)) as Update) };
      if (shows(shown)) return;
    }
  } finally {
    response.on("error", () => undefined).destroy();
  }
  throw new Error(`the events of ${url} have ended, with the status ${response.statusCode}`);
}

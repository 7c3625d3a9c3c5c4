/**
 * Keeps HTTP/1.1 connections open between requests, which saves two round trips and a TLS handshake for each. They are
 * those of node:http, since undici is wrong for these requests (http-get.ts).
 */
import type { Agent, ClientRequestArgs } from "node:http";

/** Milliseconds after which an unused connection is closed. */
const idleMs = 10_000;

export class KeptConnections {
  #agent: Agent | undefined;

  /** The agent opens its connections with the `createConnection` of the request. */
  async agent(): Promise<Agent> {
    const http = await import("node:http");
    this.#agent ??= Object.assign(new http.Agent({ keepAlive: true, timeout: idleMs }), {
      createConnection: (request: ClientRequestArgs) => request.createConnection?.(request, () => undefined),
    });
    return this.#agent;
  }

  /** Closes the unused connections now, and the others when their request has ended. Later requests dial anew. */
  retire(): void {
    const agent = this.#agent;
    if (agent === undefined) return;
    this.#agent = undefined;
    agent.maxFreeSockets = 0;
    for (const socket of Object.values(agent.freeSockets).flat()) socket?.destroy();
  }
}

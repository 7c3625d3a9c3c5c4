/** Puts the server together: address, certificate, users, monitor. */
import { X509Certificate } from "node:crypto";
import { mkdir } from "node:fs/promises";
import * as http from "node:http";
import * as https from "node:https";
import { basename, join } from "node:path";
import { getRequestListener } from "@hono/node-server";
import { makeRecordsFolder } from "../../base/files/durable-file.ts";
import { entryPattern } from "../../base/files/git-ignore.ts";
import type { Log, Monitor } from "../monitor/monitor.ts";
import { appOf } from "./app.ts";
import { openAudit } from "./audit.ts";
import type { ServeConfig } from "./config.ts";
import { listen } from "./listen.ts";
import { openSessions } from "./sessions.ts";
import { tlsOf } from "./tls.ts";
import { loadTokens } from "./tokens.ts";

export interface Serving {
  /** SHA-256 of the page's certificate; undefined without TLS. */
  readonly fingerprint: string | undefined;
  /** A link that signs the first user in, once. Its secret is in the fragment, which browsers do not send. */
  signInLink(): string;
  /** Runs end after their current stage. */
  close(): Promise<void>;
}

export const auditFileOf = ({ listenerDir }: ServeConfig): string => join(listenerDir, "audit.jsonl");

const limits = { headersTimeout: 10_000, requestTimeout: 30_000 };
const reloadTlsEveryMs = 3_600_000;

/**
 * Serve the page and the metrics.
 * @param startMonitor called once this process has the address
 * @throws QuorateError E_LISTEN, E_SERVE_TLS, E_TOKEN, and what `startMonitor` throws
 */
export async function serve(
  config: ServeConfig,
  startMonitor: () => Promise<Monitor>,
  { log, signal }: { readonly log: Log; readonly signal?: AbortSignal },
): Promise<Serving> {
  const entries = [basename(config.tokenDir), basename(config.listenerDir), "last-valid", "clusters"];
  await makeRecordsFolder(config.stateDir, entries.map(entryPattern));
  await mkdir(config.listenerDir, { recursive: true, mode: 0o700 });
  const pair = await tlsOf(config);
  const secure = pair && https.createServer({ ...limits, ...pair });
  const server = secure ?? http.createServer(limits);
  const reloading = setInterval(() => {
    tlsOf(config).then(
      (renewed) => renewed && secure?.setSecureContext(renewed),
      (error: Error) => log({ level: "error", message: `${error.message}; the earlier ones stay in use` }),
    );
  }, reloadTlsEveryMs);
  let monitor: Monitor | undefined;
  const close = async (): Promise<void> => {
    clearInterval(reloading);
    // The address is released last, since a standby then takes over.
    await monitor?.close();
    server.close().closeAllConnections();
  };
  let answer: (...args: Parameters<http.RequestListener>) => unknown = (_, response) => response.writeHead(503).end();
  server.on("request", (request, response) => void answer(request, response));
  try {
    await listen(server, config, log, signal);
    const users = await loadTokens(config.tokenDir, config.users);
    const sessions = openSessions(join(config.listenerDir, "sessions.json"), users);
    monitor = await startMonitor();
    const app = appOf({ config, monitor, sessions, audit: openAudit(auditFileOf(config)), log });
    answer = getRequestListener(app.fetch, { overrideGlobalObjects: false });
    const fingerprint = pair && new X509Certificate(pair.cert).fingerprint256;
    return { fingerprint, signInLink: () => `${config.url}/#code=${sessions.oneTimeCode()}`, close };
  } catch (error) {
    await close();
    throw error;
  }
}

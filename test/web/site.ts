/** The real server in this process, in front of a monitor whose clusters the test sets. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { actorOf } from "../../src/world/actor.ts";
import type { Monitor } from "../../src/serve/monitor/monitor.ts";
import type { Change, ClusterState } from "../../src/serve/monitor/state.ts";
import type { ConfigFile } from "../../src/serve/web/config-schema.ts";
import { resolveConfig } from "../../src/serve/web/config.ts";
import type { AuditEntry } from "../../src/serve/web/protocol.ts";
import { auditFileOf, serve } from "../../src/serve/web/serve.ts";
import { freePorts } from "../support/free-ports.ts";
import { ask, tokenIn, type Asking } from "./served.ts";

export function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "quorate-web-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

const never = { everyMs: 5_000, stale: true };

/** A cluster of which nothing is known. */
export const unobserved: ClusterState = {
  ...{ id: "prod", name: "prod", file: "/srv/cluster.yaml", health: "unknown", leaderChanges: 0 },
  ...{ observed: { api: never, hosts: never, hashes: never, backups: never }, duty: { role: "undecided" } },
  members: [{ name: "a", url: "https://a:2379", role: "unknown", desired: true }],
  ...{ fileProblems: [], runs: [], drills: [], schedules: [], alerts: [], settings: [] },
};

/** @param secure with quorate's own certificate, as beyond loopback */
export async function startSite(file: ConfigFile = {}, { secure = false } = {}) {
  const [folder, [port]] = [newFolder(), await freePorts(1)];
  const config = {
    ...resolveConfig({ listen: String(port), ...file }, folder),
    ...(secure && { tls: "own" as const }),
  };
  const url = `${config.tls === undefined ? "http" : "https"}://127.0.0.1:${port}`;
  const [states, performed, lines] = [[unobserved], [] as string[][], [] as string[]];
  const actors: string[] = [];
  const listeners = new Set<(change: Change) => void>();
  const plan = { summary: "", refused: false, quorum: "", stages: [], problems: [] };
  const monitor: Monitor = {
    list: () => states,
    get: (id) => states.find((state) => state.id === id),
    history: () => undefined,
    subscribe(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
    runs: async () => [],
    run: async () => undefined,
    prepare: async (_, action) => ({ action, plan, digest: "abc" }),
    async perform(id, action, digest, who) {
      actors.push(actorOf().operator);
      return { run: `run-${performed.push([id, action, digest, who])}` };
    },
    close: async () => undefined,
  };
  const serving = await serve(config, async () => monitor, { log: ({ message }) => void lines.push(message) });
  onTestFinished(serving.close);
  const trail = (): string[] => readFileSync(auditFileOf(config), "utf8").trim().split("\n");
  return {
    ...{ url, folder, config, serving, monitor, states, performed, actors, lines, listeners },
    ...{ operator: tokenIn(folder, "operator"), viewer: tokenIn(folder, "viewer") },
    ask: (path: string, asking?: Asking) => ask(url, { path, ...asking }),
    audited: () => trail().map((line) => JSON.parse(line) as AuditEntry),
  };
}

import { setTimeout as pause } from "node:timers/promises";
import { specBehind } from "../../cluster-file/connection.ts";
import type { ConnectionHealth } from "../../engine/observe/endpoint-health.ts";
import { platformOfCluster } from "../../platforms/of-cluster.ts";
import { health as askMembers } from "../connect/ask-health.ts";
import type { Context } from "../connect/context.ts";
import { unfinishedRun } from "./unfinished-run.ts";

export interface HealthOptions {
  /** For each request to a member. Default: the connection's command timeout, or 5 s, as etcdctl's. */
  readonly timeoutMs?: number | undefined;
}

export interface WatchHealthOptions extends HealthOptions {
  readonly onHealth: (health: ConnectionHealth) => void;
  /** The pause between two checks. Default: 2 s. */
  readonly everyMs?: number | undefined;
  /** Aborting ends the watch. */
  readonly signal?: AbortSignal | undefined;
}

/** Check that every member can commit a proposal. */
export const health = (context: Context, { timeoutMs }: HealthOptions = {}): Promise<ConnectionHealth> =>
  withCheck(context, timeoutMs, (check) => check());

/** Repeat the check over the same connections. @returns the last result */
export const watchHealth = (context: Context, options: WatchHealthOptions): Promise<ConnectionHealth> =>
  withCheck(context, options.timeoutMs, async (check) => {
    const { everyMs = 2_000, signal } = options;
    for (;;) {
      const found = await check();
      options.onHealth(found);
      await pause(everyMs, undefined, { signal }).catch(() => undefined);
      if (signal?.aborted === true) return found;
    }
  });

/** A node that is gone must not delay the answer for longer than its member does. */
const connectSeconds = 5;

async function withCheck(
  context: Context,
  timeoutMs: number | undefined,
  work: (check: () => Promise<ConnectionHealth>) => Promise<ConnectionHealth>,
): Promise<ConnectionHealth> {
  const given = await context.readConnection();
  const deadline = timeoutMs ?? given.timeouts?.commandMs;
  if (platformOfCluster(given).hasControlPlane !== true) {
    const found = await context.inConnection(async (connection, api) => {
      const needsHosts = specBehind(connection) !== undefined && (await unfinishedRun(api)) !== undefined;
      return needsHosts ? undefined : work(() => askMembers(connection, api, deadline));
    });
    if (found !== undefined) return found;
  }
  const { healthWithNodes } = await import("./node-health.ts");
  return context.inWorld({ observing: true, connectSeconds }, (spec, world) =>
    work(() => healthWithNodes(spec, world, deadline)),
  );
}

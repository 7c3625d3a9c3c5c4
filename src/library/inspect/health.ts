import { setTimeout as pause } from "node:timers/promises";
import type { ConnectionHealth } from "../../engine/observe/endpoint-health.js";
import type { HashComparison } from "../../engine/observe/hashes.js";
import { hashCheck as compareMembers, health as askMembers } from "../../use-cases/inspect/health.js";
import type { Context } from "../context.js";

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
  context.inConnection((connection, api) => askMembers(connection, api, timeoutMs ?? connection.timeouts?.commandMs));

/** Repeat the check over the same connections. @returns the last result */
export const watchHealth = (context: Context, options: WatchHealthOptions): Promise<ConnectionHealth> =>
  context.inConnection(async (connection, api) => {
    const { timeoutMs, everyMs = 2_000, signal } = options;
    for (;;) {
      const found = await askMembers(connection, api, timeoutMs ?? connection.timeouts?.commandMs);
      options.onHealth(found);
      await pause(everyMs, undefined, { signal }).catch(() => undefined);
      if (signal?.aborted === true) return found;
    }
  });

/** Compare the hash of every member's keys at one revision. */
export const hashCheck = (context: Context): Promise<HashComparison> => context.inConnection(compareMembers);

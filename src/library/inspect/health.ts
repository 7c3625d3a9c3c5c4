import { setTimeout as pause } from "node:timers/promises";
import type { HashComparison } from "../../engine/observe/hashes.js";
import type { Health } from "../../engine/observe/health.js";
import { hashCheck as compareMembers, health as askMembers } from "../../use-cases/inspect/health.js";
import type { Context } from "../context.js";

export interface HealthOptions {
  /** For each request to a member. Default: 5 s, as etcdctl's. */
  readonly timeoutMs?: number | undefined;
}

export interface WatchHealthOptions extends HealthOptions {
  readonly onHealth: (health: Health) => void;
  /** The pause between two checks. Default: 2 s. */
  readonly everyMs?: number | undefined;
  /** Aborting ends the watch. */
  readonly signal?: AbortSignal | undefined;
}

const defaultTimeoutMs = 5_000;

/** Check that every member can commit a proposal. */
export const health = (context: Context, { timeoutMs = defaultTimeoutMs }: HealthOptions = {}): Promise<Health> =>
  context.inConnection((connection, api) => askMembers(connection, api, timeoutMs));

/** Repeat the check over the same connections. @returns the last result */
export const watchHealth = (context: Context, options: WatchHealthOptions): Promise<Health> =>
  context.inConnection(async (connection, api) => {
    const { timeoutMs = defaultTimeoutMs, everyMs = 2_000, signal } = options;
    for (;;) {
      const found = await askMembers(connection, api, timeoutMs);
      options.onHealth(found);
      await pause(everyMs, undefined, { signal }).catch(() => undefined);
      if (signal?.aborted === true) return found;
    }
  });

/** Compare the hash of every member's keys at one revision. */
export const hashCheck = (context: Context): Promise<HashComparison> => context.inConnection(compareMembers);

/** Ordinary clients, and how long their requests take. */
import { setTimeout as sleep } from "node:timers/promises";
import { op } from "../../../etcd-client/client.ts";
import type { Setting } from "../trial.ts";
import type { StagedMember } from "./staged.ts";

/** Ends a fault or a load. It may be called again. */
export type End = () => Promise<void>;

export interface Pace {
  readonly clients: number;
  readonly pauseMs: number;
}

/** Each client repeats the request until the end of the trial, also after a failure. */
export function repeat(setting: Setting, pace: Pace, request: () => Promise<unknown>): End {
  let isOver = false;
  async function client(): Promise<void> {
    while (!isOver) {
      await request().catch(() => sleep(100));
      await sleep(pace.pauseMs);
    }
  }
  const clients = Array.from({ length: pace.clients }, client);
  setting.atEnd(() => (isOver = true));
  return async () => {
    isOver = true;
    await Promise.all(clients);
  };
}

/** Some writes and reads of one key a second, at each member. */
export function lightLoad(setting: Setting, members: readonly StagedMember[]): void {
  for (const { name, client } of members) {
    repeat(setting, { clients: 1, pauseMs: 150 }, () => client.kv.put(`/app/${name}`, "value"));
    repeat(setting, { clients: 1, pauseMs: 150 }, () => client.kv.range(`/app/${name}`));
  }
}

/** Needs `--max-txn-ops` of 5000. @param keys a multiple of 5000 */
export async function fill({ client }: StagedMember, keys: number, valueBytes: number): Promise<void> {
  const value = Buffer.alloc(valueBytes, "x");
  for (let from = 0; from < keys; from += 5000) {
    const success = Array.from({ length: 5000 }, (_, index) => op.put(`/pods/${from + index}`, value));
    await client.kv.txn({ success });
  }
}

/** Three writes in a row, each followed by a read, take less than the limit each. */
export async function isQuick({ client }: StagedMember, limitMs: number): Promise<boolean> {
  for (let round = 0; round < 3; round += 1) {
    const start = performance.now();
    try {
      await client.kv.put("/probe", "value", {}, { deadline: limitMs });
      await client.kv.range("/probe", {}, { deadline: limitMs });
    } catch {
      return false;
    }
    if (performance.now() - start >= limitMs) return false;
  }
  return true;
}

import { join } from "node:path";
import { expect } from "vitest";
import type { MonitorOptions } from "../../src/serve/monitor/monitor.ts";
import { openMonitor } from "../../src/serve/monitor/open-monitor.ts";
import type { MonitorSettings } from "../../src/serve/monitor/settings.ts";
import type { Change, ClusterState } from "../../src/serve/monitor/state.ts";
import { until } from "../support/until.ts";

export const eventually: typeof expect.poll = (read) => expect.poll(read, { timeout: 90_000 });

/** A monitor with short paces in a folder, with its log and its changes. */
export async function startMonitor(
  cwd: string,
  open: MonitorOptions["open"],
  settings: MonitorSettings = {},
  keyWords: readonly string[] = [],
) {
  const [lines, changes] = [[] as string[], [] as Change[]];
  const monitor = await openMonitor({
    ...{ cwd, open, env: process.env, stateDir: join(cwd, ".serve") },
    settings: { pace: { api: "200ms", standby: "1s" }, ...settings, notify: { after: "400ms", ...settings.notify } },
    keyWords,
    log: ({ message }) => void lines.push(message),
  });
  monitor.subscribe((change) => changes.push(change));
  const state = (): ClusterState => monitor.list()[0]!;
  /** Waits for more observations of the first cluster than an alert needs. */
  async function observeMore(count = 6): Promise<void> {
    const times = new Set<number | undefined>();
    await until(() => times.add(state().observed.api.at).size > count);
  }
  return { ...monitor, lines, changes, state, observeMore };
}

export type Started = Awaited<ReturnType<typeof startMonitor>>;

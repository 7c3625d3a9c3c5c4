/** A real `quorate serve` that heals, as its log shows it. */
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { until } from "../support/until.ts";

/** Short paces, for a short grace period. */
export const quickPaces = "pace: { api: 1s, hosts: 10s, standby: 3s }\nnotify: { after: 1s }\n";

export class Serving {
  log = "";
  readonly child: ChildProcess;

  constructor(child: ChildProcess) {
    this.child = child;
    for (const stream of [child.stdout, child.stderr]) stream?.on("data", (text) => (this.log += text));
  }

  count(words: string): number {
    return this.log.split(words).length - 1;
  }

  /** Waits until the log has these words so many times. */
  async logged(words: string, times = 1): Promise<void> {
    await until(() => this.count(words) >= times || this.child.exitCode !== null, 280_000).catch(() => undefined);
    if (this.count(words) < times) throw new Error(`expected "${words}" ${times} times in:\n${this.log}`);
  }

  /** Waits until its last verdict is "healthy". */
  async seesHealth(): Promise<void> {
    const last = (): string | undefined => this.log.match(/: (healthy|degraded|down|unknown): /g)?.at(-1);
    await until(() => last() === ": healthy: ", 280_000);
  }

  async end(signal: NodeJS.Signals = "SIGKILL"): Promise<void> {
    if (this.child.kill(signal)) await once(this.child, "exit");
  }
}

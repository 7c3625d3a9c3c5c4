/** Lets `quorate serve` do all that it will do. */
import { writeFileSync } from "node:fs";
import { Serving } from "../../heal/serving.ts";
import { until } from "../../support/until.ts";
import type { Subject } from "../subject.ts";

const paces = "pace: { api: 2s, hosts: 20s, standby: 3s }\nnotify: { after: 1s }\n";

/** How long the last word of `serve` must stay the last one. Each is longer than the grace period and a pace. */
function quietMsAfter(log: string, isDue: boolean): number {
  const entry = entriesIn(log).at(-1);
  if (entry?.startsWith("healing acts") === true) return Infinity;
  const isHealthy = log.match(/: (healthy|degraded|down|unknown): /g)?.at(-1) === ": healthy: ";
  const isUndecided = entry === undefined ? isDue || !isHealthy : entry.startsWith("healing waits");
  return isUndecided ? 120_000 : 8_000;
}

const entriesIn = (log: string): string[] =>
  log.match(/\bhealing (acts|waits|is done|has failed|leaves this to a person): .*/g) ?? [];

/** @param isDue a decision is to come, even if the cluster is healthy */
export async function letHeal(site: Subject, isDue = false): Promise<void> {
  writeFileSync(site.at("serve.yaml"), paces);
  const serving = new Serving(site.serve());
  try {
    await serving.logged("active:");
    await untilQuiet(serving, isDue);
  } finally {
    await serving.end("SIGTERM");
    site.note(`$ quorate serve\n${serving.log}`);
  }
  site.calls.push(entriesIn(serving.log).at(-1)?.slice(0, 70) ?? "healing has nothing to decide");
}

async function untilQuiet(serving: Serving, isDue: boolean): Promise<void> {
  let last = { count: 0, at: performance.now() };
  await until(() => {
    const entries = entriesIn(serving.log);
    if (entries.length !== last.count) last = { count: entries.length, at: performance.now() };
    return performance.now() - last.at > quietMsAfter(serving.log, isDue);
  }, 400_000);
}

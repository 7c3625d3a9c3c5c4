/** The committed time of each job on two cores. It gives a job its weight and its place in a run. */
import { readFileSync, writeFileSync } from "node:fs";
import type { Entry } from "./ledger.ts";

export interface Duration {
  readonly wallSeconds: number;
  readonly cpuSeconds: number;
}

export type Durations = Readonly<Record<string, Duration>>;

const path = new URL("durations.json", import.meta.url);

export const readDurations = (): Durations => JSON.parse(readFileSync(path, "utf8")) as Durations;

/** A run of only a file's tests of promises has its own name in the ledger, so it is no pass of the file. */
export const partialName = (file: string): string => `${file} (promises)`;

/** @returns the durations in the gate, which runs only a part of most files */
export function ofPromises(durations: Durations): Durations {
  const entries = Object.entries(durations);
  const partial = entries.filter(([name]) => name.endsWith(partialName("")));
  return Object.fromEntries([...entries, ...partial.map(([name, time]) => [name.replace(partialName(""), ""), time])]);
}

/** @returns for each of these jobs its newest pass in the ledger, or else its known duration */
export function renewed(known: Durations, names: readonly string[], ledger: readonly Entry[]): Durations {
  const durations: Record<string, Duration> = {};
  for (const name of names.toSorted()) {
    const passed = ledger.findLast((entry) => entry.name === name && entry.result === "passed" && !entry.explored);
    const duration = passed ?? known[name];
    if (duration === undefined) continue;
    durations[name] = { wallSeconds: Math.ceil(duration.wallSeconds), cpuSeconds: Math.ceil(duration.cpuSeconds) };
  }
  return durations;
}

/** One line per job, so that a change is easy to read. */
export function writeDurations(durations: Durations): void {
  const lines = Object.entries(durations).map(
    ([name, { wallSeconds, cpuSeconds }]) =>
      `  ${JSON.stringify(name)}: { "wallSeconds": ${wallSeconds}, "cpuSeconds": ${cpuSeconds} }`,
  );
  writeFileSync(path, `{\n${lines.join(",\n")}\n}\n`);
}

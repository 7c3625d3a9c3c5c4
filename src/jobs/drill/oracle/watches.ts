/** Checks that every watcher saw every write under its prefix, once and in order. */
import type { History, WatchRecord } from "../history.js";
import type { Findings } from "./findings.js";
import type { Log } from "./log.js";

export function checkWatches(history: History, log: Log, findings: Findings): void {
  for (const watch of history.watches) {
    if (watch.failure !== undefined) findings.add("watch-failed", `${watch.prefix}: ${watch.failure}`);
    const seen = checkSequence(watch, findings);
    for (const [key, entries] of log.keys)
      if (key.startsWith(watch.prefix))
        for (const { value, revision } of entries)
          if (revision >= watch.from && !seen.has(identity(key, revision)))
            findings.add("watch-lost", `${watch.prefix}: never saw ${value} in ${key} at revision ${revision}`);
  }
}

const identity = (key: string, revision: number): string => `${revision} ${key}`;

/** @returns revision and key of each event */
function checkSequence({ prefix, from, events }: WatchRecord, findings: Findings): Set<string> {
  const seen = new Set<string>();
  let last = from;
  for (const { key, revision } of events) {
    const name = identity(key, revision);
    if (!key.startsWith(prefix)) findings.add("foreign-value", `${prefix}: saw ${key}, which is not below it`);
    if (seen.has(name)) findings.add("watch-twice", `${prefix}: saw ${key} at revision ${revision} twice`);
    else if (revision < last) findings.add("watch-disorder", `${prefix}: saw revision ${revision} after ${last}`);
    seen.add(name);
    last = Math.max(last, revision);
  }
  return seen;
}

/**
 * Checks that every write that was acknowledged or seen is there at the end. A key's version counts all writes to it,
 * so one read at the end shows whether any of them is missing, not only the last.
 */
import { count } from "../../../base/errors/count.js";
import type { History, Stored } from "../history.js";
import type { Findings } from "./findings.js";
import type { Entry, Log } from "./log.js";

export function checkDurability(history: History, log: Log, findings: Findings): void {
  const { final } = history;
  if (final === undefined) {
    findings.add("unreadable", "the keys could not be read at the end");
    return;
  }
  const stored = new Map(final.map((entry) => [entry.key, entry]));
  for (const [key, entries] of log.keys) {
    const found = stored.get(key);
    if (found === undefined)
      findings.add("lost-write", `${key} is missing; ${count(entries.length, "write")} to it`, entries.length);
    else checkKey(found, entries, history, log, findings);
  }
}

function checkKey(found: Stored, entries: readonly Entry[], history: History, log: Log, findings: Findings): void {
  const { key, version } = found;
  const before = history.initial.find((entry) => entry.key === key)?.version ?? 0;
  const known = before + entries.length - (before === 0 ? 0 : 1);
  const last = entries.at(-1);
  const older = found.revision < (last?.revision ?? 0);
  const other = found.revision === last?.revision && found.value !== last.value;
  if (version < known || older || other) {
    const holds = `${key} holds ${found.value} of revision ${found.revision} after ${count(version, "write")}`;
    const wanted = `known: ${last?.value} of revision ${last?.revision} after ${known}`;
    findings.add("lost-write", `${holds}; ${wanted}`, Math.max(1, known - version));
  }
  const unknown = log.unseen.filter((write) => write.keys.includes(key)).length;
  const surplus = version - known;
  if (surplus > unknown)
    findings.add(
      "written-twice",
      `${key} was written ${count(surplus - unknown, "time")} more often than requested`,
      surplus - unknown,
    );
  else if (surplus > 0)
    for (const { prefix, from } of history.watches)
      if (key.startsWith(prefix) && from <= (entries[0]?.revision ?? 0) + 1)
        findings.add("watch-lost", `${prefix}: saw ${count(surplus, "write")} fewer than ${key} has had`, surplus);
}

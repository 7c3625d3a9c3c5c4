/** Checks that each read returned the value that the store had at the answer's revision. */
import type { History } from "../history.js";
import type { Findings } from "./findings.js";
import { heldAt, type Log } from "./log.js";

/** @param wrong answers whose revision is wrong, which are skipped */
export function checkReads(history: History, log: Log, wrong: ReadonlySet<unknown>, findings: Findings): void {
  for (const read of history.reads) {
    const { client, key, value, revision, seen } = read;
    if (revision === undefined || seen === undefined || wrong.has(read)) continue;
    const what = `${client}'s read of ${key} at revision ${seen} has ${value ?? "nothing"} of revision ${revision}`;
    const held = heldAt(log, key, seen);
    if (revision > seen) findings.add("disorder", what);
    else if (revision < (held?.revision ?? 0))
      findings.add("stale-read", `${what}; it was ${held?.value} of revision ${held?.revision}`);
  }
}

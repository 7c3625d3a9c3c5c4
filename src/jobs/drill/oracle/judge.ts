/** Checks a history by replaying the state revision by revision. Pure. */
import { count } from "../../../base/errors/count.ts";
import type { History, Stored, WatchRecord } from "../history.ts";
import { defaultLimits, type IntervalFigures, type Limits, type Verdict } from "../verdict.ts";
import { Findings } from "./findings.ts";
import { heldAt, logOf, type Entry, type Log } from "./log.ts";
import { checkOrder } from "./order.ts";
import { compare, gapsOf, intervalFigures, stallIn } from "./stall.ts";

/** @param given limits that differ from the defaults */
export function judge(history: History, given: Partial<Limits> = {}): Verdict {
  const limits = { ...defaultLimits, ...given };
  const findings = new Findings();
  const operations = [...history.writes, ...history.reads];
  const failed = operations.filter(({ failure }) => failure !== undefined);
  if (failed.length > limits.failed)
    for (const { client, failure, invoked, returned } of failed)
      findings.add("failed-request", `${client} from ${Math.round(invoked)} to ${Math.round(returned)} ms: ${failure}`);
  const log = logOf(history, findings);
  checkDurability(history, log, findings);
  checkReads(history, log, checkOrder(history, log, findings), findings);
  checkWatches(history, log, findings);
  for (const { failure } of history.leases) if (failure !== undefined) findings.add("lease-lost", failure);

  const gaps = gapsOf(history);
  const intervals = intervalFigures(history, gaps);
  const comparison = compare(history, gaps);
  const most = Math.max(comparison?.ratio ?? 0, comparison?.writerRatio ?? 0);
  if (limits.stallRatio !== undefined && most > limits.stallRatio)
    findings.add("stalled", `writes stalled ${most.toFixed(2)} times as long as without the change`);
  const wrong = findings.all();
  checkLoad(history, intervals, limits, findings);
  if (limits.stallRatio !== undefined && comparison === undefined)
    findings.add("little-load", "no control interval as long as the change to compare its stall with");
  const all = findings.all();
  return {
    outcome: wrong.length > 0 ? "violated" : all.length > 0 ? "inconclusive" : "held",
    findings: all,
    writes: history.writes.length - history.writes.filter(({ failure }) => failure !== undefined).length,
    reads: history.reads.length - history.reads.filter(({ failure }) => failure !== undefined).length,
    watchEvents: history.watches.reduce((sum, { events }) => sum + events.length, 0),
    keepAlives: history.leases.reduce((sum, { keepAlives }) => sum + keepAlives, 0),
    failed: failed.length,
    lost: findings.count("lost-write"),
    retried: operations.filter(({ retries }) => retries !== undefined && retries.length > 0).length,
    stall: stallIn(gaps, [{ from: 0, to: history.endedAt }]),
    intervals,
    comparison,
  };
}

/** Reports a history with too few operations for a verdict. */
function checkLoad(history: History, intervals: readonly IntervalFigures[], limits: Limits, findings: Findings): void {
  if (history.full) findings.add("little-load", "the limit of operations was reached, and the clients stopped early");
  if (history.writers.length === 0) findings.add("little-load", "there was no writer");
  const few = (clients: readonly string[], operations: History["writes"] | History["reads"], what: string): void => {
    const counts = new Map(clients.map((client) => [client, 0]));
    for (const { client, failure } of operations)
      if (failure === undefined && counts.has(client)) counts.set(client, (counts.get(client) ?? 0) + 1);
    for (const [client, count] of counts)
      if (count < limits.perClient)
        findings.add("little-load", `${client} had ${count} ${what}; ${limits.perClient} are needed`);
  };
  few(history.writers, history.writes, "writes");
  few(history.readers, history.reads, "reads");
  for (const { name, writes } of intervals)
    if (writes < limits.perInterval)
      findings.add(
        "little-load",
        `${name}: ${count(writes, "write")} while it lasted; ${limits.perInterval} are needed`,
      );
}

/**
 * Checks that each read returned the value that the store had at the answer's revision.
 * @param wrong answers whose revision is wrong, which are skipped
 */
function checkReads(history: History, log: Log, wrong: ReadonlySet<unknown>, findings: Findings): void {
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

/** Checks that every watcher saw every write under its prefix, once and in order. */
function checkWatches(history: History, log: Log, findings: Findings): void {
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

/**
 * Checks that every write that was acknowledged or seen is there at the end. A key's version counts all writes to it,
 * so one read at the end shows whether any of them is missing, not only the last.
 */
function checkDurability(history: History, log: Log, findings: Findings): void {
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

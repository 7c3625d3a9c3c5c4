/**
 * The order of all writes, by the revision that etcd gave them. The revision of a write of unknown outcome is known if
 * a read, a watch, or the final read of all keys has seen it.
 */
import type { History, Write } from "../history.ts";
import type { Findings } from "./findings.ts";

/** A value of a key, and the revision of its write. */
export interface Entry {
  readonly revision: number;
  readonly value: string;
}

export interface Log {
  /** The revision of each value for which it is known, without the values of `initial`. */
  readonly revisions: ReadonlyMap<string, number>;
  /** All values that each key has had, including its first one, from oldest to newest. */
  readonly keys: ReadonlyMap<string, readonly Entry[]>;
  /** Writes of unknown outcome that no client saw. They may or may not have been applied. */
  readonly unseen: readonly Write[];
}

/** Reports values that no client wrote, writes at two revisions, and revisions with two writes. */
export function logOf(history: History, findings: Findings): Log {
  const revisions = revisionsOf(history, findings);
  const keys = new Map(history.initial.map((entry): [string, Entry[]] => [entry.key, [entry]]));
  const taken = new Map(history.initial.map(({ revision }) => [revision, "the first values"]));
  const unseen: Write[] = [];
  for (const write of history.writes) {
    const { value } = write;
    const revision = revisions.get(value);
    if (revision === undefined) {
      unseen.push(write);
      continue;
    }
    const other = taken.get(revision);
    if (other !== undefined)
      findings.add("shared-revision", `revision ${revision} is that of ${other} and of ${value}`);
    taken.set(revision, value);
    for (const key of write.keys) {
      const entries = keys.get(key);
      if (entries === undefined) keys.set(key, [{ revision, value }]);
      else entries.push({ revision, value });
    }
  }
  for (const entries of keys.values()) entries.sort((one, other) => one.revision - other.revision);
  return { revisions, keys, unseen };
}

/** The value of a key at a revision; undefined when the key did not exist yet. */
export function heldAt(log: Log, key: string, revision: number): Entry | undefined {
  const entries = log.keys.get(key) ?? [];
  let [from, to] = [0, entries.length];
  while (from < to) {
    const middle = Math.floor((from + to) / 2);
    if ((entries[middle]?.revision ?? Number.POSITIVE_INFINITY) <= revision) from = middle + 1;
    else to = middle;
  }
  return entries[from - 1];
}

function revisionsOf(history: History, findings: Findings): Map<string, number> {
  const places = new Map<string, number>();
  const writes = new Map(history.writes.map((write) => [write.value, write]));
  const initial = new Map(history.initial.map((entry) => [entry.key, entry]));
  const note = (key: string, value: string | undefined, revision: number | undefined, where: string): void => {
    if (value === undefined || revision === undefined) return;
    const first = initial.get(key);
    if (first?.value === value) {
      if (first.revision !== revision)
        findings.add("written-twice", `${where} has ${key}'s first value at revision ${revision}`);
      return;
    }
    if (writes.get(value)?.keys.includes(key) !== true) {
      findings.add("foreign-value", `${where} has ${value} in ${key}, which no client wrote`);
      return;
    }
    const known = places.get(value);
    if (known === undefined) places.set(value, revision);
    else if (known !== revision)
      findings.add("written-twice", `${where} has ${value} at revision ${revision}; elsewhere it is ${known}`);
  };
  for (const write of history.writes)
    for (const key of write.keys) note(key, write.value, write.revision, "an acknowledgement");
  for (const read of history.reads) note(read.key, read.value, read.revision, "a read");
  for (const watch of history.watches)
    for (const { key, value, revision } of watch.events)
      if (value === undefined)
        findings.add("foreign-value", `${key} was deleted at revision ${revision}, but not by a client`);
      else note(key, value, revision, "a watch");
  for (const entry of history.final ?? []) note(entry.key, entry.value, entry.revision, "the end");
  return places;
}

/** Makes a sound database of one that has lost pages with keys: from its other pages, and from the member's WAL. */
import { rm } from "node:fs/promises";
import { openBoltFile, type BoltFile } from "../../adapters/etcd/database/bolt-file.ts";
import { DamagedDatabase } from "../../adapters/etcd/database/bolt-meta.ts";
import type { Pair } from "../../adapters/etcd/database/bolt-writer.ts";
import { revisionKey, storeState } from "../../adapters/etcd/database/mvcc.ts";
import { restrictionsIn } from "../../adapters/etcd/database/restrictions.ts";
import { writeDatabase } from "../../adapters/etcd/database/snapshot-writer.ts";
import { KeyValue } from "../../adapters/etcd/proto/kv.ts";
import type { LogEntry, RaftLog } from "../../adapters/etcd/wal/raft-log.ts";
import { keyText } from "../keys/key-text.ts";
import { defaultRoot } from "../kubernetes/object-key.ts";
import { databaseHistory } from "../undo/stored-history.ts";
import { ValueBudget } from "../undo/value-budget.ts";
import { walHistory } from "../undo/wal-history.ts";
import { lostChanges, type Gap, type LostChange } from "./lost-changes.ts";
import type { Mending } from "./mending.ts";

export type LogReader = (onEntry: (entry: LogEntry) => void) => Promise<RaftLog>;

/** Behind every change that a transaction can have. */
const firstOrder = 2 ** 30;

/**
 * @param to path of the new file
 * @returns undefined when the damage is of another kind, or is not only in the keys
 * @throws QuorateError E_HISTORY_SIZE; the errors of `readLog`
 */
export async function mendDatabase(path: string, to: string, readLog: LogReader): Promise<Mending | undefined> {
  const readable = `${to}-readable`;
  try {
    const gaps = await withFile(path, (file) => copyReadable(file, readable));
    if (gaps.length === 0) return undefined;
    return await withFile(readable, async (file) => {
      file.check();
      const lost = await lostIn(file, gaps, readLog);
      await writeDatabase(to, file, { key: merged(file.entries("key"), lost.map(pairOf)) });
      const unconfirmed = lost.filter(({ isUnconfirmed }) => isUnconfirmed);
      return { gaps, fromWal: lost.length, unconfirmed: unconfirmed.map(({ key }) => keyText(bytesOf(key))) };
    });
  } catch (error) {
    if (error instanceof DamagedDatabase) return undefined;
    throw error;
  } finally {
    await rm(readable, { force: true });
  }
}

async function withFile<T>(path: string, work: (file: BoltFile) => Promise<T>): Promise<T> {
  const file = openBoltFile(path, { mayBeCut: true });
  try {
    return await work(file);
  } finally {
    file.close();
  }
}

async function copyReadable(file: BoltFile, to: string): Promise<Gap[]> {
  // Without its users or leases, a database would be another one.
  file.check("key");
  const gaps: Gap[] = [];
  function* entries(): Generator<Pair> {
    let after = 1n;
    let isInGap = false;
    for (const entry of file.readableEntries("key", () => (isInGap = true))) {
      const revision = entry.key.length < 8 ? after : entry.key.readBigInt64BE();
      if (isInGap) gaps.push({ after, before: revision });
      isInGap = false;
      after = revision;
      yield entry;
    }
    if (isInGap) gaps.push({ after, before: undefined });
  }
  await writeDatabase(to, file, { key: entries() });
  return gaps;
}

async function lostIn(file: BoltFile, gaps: readonly Gap[], readLog: LogReader): Promise<LostChange[]> {
  const reading = { subject: { prefix: "", has: () => true, kubernetesRoot: defaultRoot }, budget: new ValueBudget() };
  const { term } = storeState(file);
  const restrictions = restrictionsIn(file);
  const live = databaseHistory(file, { kind: "history", name: "the database" }, reading);
  const source = { kind: "wal", name: "the WAL" } as const;
  const { history } = await walHistory(readLog, { ...reading, source, live, term, restrictions, lacksKeys: true });
  return history === undefined ? [] : lostChanges(live, history, gaps);
}

const bytesOf = (key: string): Buffer => Buffer.from(key, "latin1");

/** A WAL has no revisions, so the change gets the first one of its gap. */
function pairOf({ key, kv, gap: { after, before } }: LostChange, index: number): Pair {
  const revision = before === undefined || before > after + 1n ? after + 1n : after;
  const numbers = kv && { ...kv, createRevision: revision, modRevision: revision };
  const value = KeyValue.encode(KeyValue.create(numbers ?? { key: bytesOf(key) })).finish();
  return { key: revisionKey(revision, firstOrder + index, kv === undefined), value: Buffer.from(value) };
}

function* merged(stored: Iterable<Pair>, added: readonly Pair[]): Generator<Pair> {
  const waiting = added.toSorted((one, other) => other.key.compare(one.key));
  for (const entry of stored) {
    for (let next = waiting.at(-1); next !== undefined && next.key.compare(entry.key) < 0; next = waiting.at(-1)) {
      waiting.pop();
      yield next;
    }
    yield entry;
  }
  yield* waiting.reverse();
}

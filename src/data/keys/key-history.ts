/** The changes of one key that a database still has. */
import type { BoltFile } from "../../adapters/etcd/database/bolt-file.ts";
import { viewOf } from "../../adapters/etcd/database/byte-view.ts";
import { storeState } from "../../adapters/etcd/database/mvcc.ts";
import { scanChanges } from "../../adapters/etcd/database/scan-changes.ts";
import type { HistoryEntry } from "./history-entry.ts";
import type { OpenDatabase } from "./open-database.ts";

/**
 * @param after the last revision that the caller knows
 * @param existed whether the key existed then
 * @throws DamagedDatabase
 */
export function storedHistory(file: BoltFile, key: Uint8Array, after = 0n, existed = false): HistoryEntry[] {
  const { compactRevision } = storeState(file);
  const kept: HistoryEntry[] = [];
  const later: HistoryEntry[] = [];
  const name = viewOf(key);
  scanChanges(file, (change) => {
    if (!change.hasKey(name)) return;
    const { revision, deleted } = change;
    const kv = change.keyValue();
    const isCompacted = revision <= compactRevision;
    const copy = deleted ? undefined : { ...kv, key, value: Buffer.from(kv.value) };
    (isCompacted ? kept : later).push({ type: "change", revision, kv: copy, seenAt: undefined });
  });
  return historyAfter([...kept, { type: "compacted", revision: compactRevision }, ...later], after, existed);
}

/** What the whole history of a database adds to one that is known up to a revision. */
export function historyAfter(whole: readonly HistoryEntry[], after: bigint, existed: boolean): HistoryEntry[] {
  const [first] = whole;
  const gone: HistoryEntry[] = existed && first?.type === "compacted" ? [{ ...first, type: "gone" }] : [];
  return [...gone, ...whole].filter(({ type, revision }) => revision > after || type === "end");
}

/** As `storedHistory`, with its end. @throws DamagedDatabase; like `confirm` */
export async function* historyOfDatabase(database: OpenDatabase, key: Uint8Array): AsyncGenerator<HistoryEntry, void> {
  const entries = storedHistory(database.file, key);
  const { revision } = storeState(database.file);
  await database.confirm();
  yield* entries;
  yield { type: "end", revision };
}

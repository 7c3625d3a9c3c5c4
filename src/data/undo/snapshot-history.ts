/** The history of some keys in a snapshot file, and in a backup with its archive. */
import { storeState, type StoreState } from "../../adapters/etcd/database/mvcc.ts";
import { restrictionsIn, type Restrictions } from "../../adapters/etcd/database/restrictions.ts";
import { readChain } from "../archive/chain.ts";
import type { Backup } from "../backup/backup.ts";
import type { Transfer } from "../backup/fetch.ts";
import type { Store } from "../backup/store.ts";
import { readInPlace } from "../backup/unpack/read-in-place.ts";
import { withBackupDatabase } from "../keys/backup-database.ts";
import type { OpenDatabase } from "../keys/open-database.ts";
import type { HistorySource, KeyHistory } from "./history.ts";
import { archiveHistory, databaseHistory, type HistoryReading } from "./stored-history.ts";
import { asUnread } from "./value-budget.ts";

export interface SnapshotHistory {
  readonly history: KeyHistory;
  readonly state: StoreState;
  readonly restrictions: Restrictions;
}

/** Its digest was checked when it was saved. @throws QuorateError E_SNAPSHOT_FILE; the errors of `work` */
export const withSavedHistory = <T>(path: string, work: (database: OpenDatabase) => Promise<T>): Promise<T> =>
  readInPlace(path, { accepts: "digest", hashedBytes: 0 }, work);

/** @throws DamagedDatabase; QuorateError E_HISTORY_SIZE; like `confirm` */
export async function snapshotHistory(
  database: OpenDatabase,
  source: HistorySource,
  reading: HistoryReading,
): Promise<SnapshotHistory> {
  const { file } = database;
  const read = {
    history: databaseHistory(file, source, reading),
    state: storeState(file),
    restrictions: restrictionsIn(file),
  };
  await database.confirm();
  return read;
}

/** @returns the oldest revision that the file has */
export const firstRevisionOf = ({ file }: OpenDatabase): bigint => storeState(file).compactRevision || 1n;

/** @throws like `withBackupDatabase`; QuorateError E_HISTORY_SIZE */
export async function backupHistories(
  store: Store,
  backup: Backup,
  reading: HistoryReading & Transfer,
): Promise<{ histories: KeyHistory[]; unread: string[] }> {
  const own = await withBackupDatabase(store, backup, reading, async ({ file, source: name }) =>
    databaseHistory(file, { kind: "backup", name }, reading),
  );
  const chain = await readChain(backup, reading.signal);
  const unread = chain.unreachable.map(({ message }) => `the archive was not read: ${message}`);
  if (chain.end <= own.last) return { histories: [own], unread };
  const archived = await archiveHistory(store, chain, own, reading).catch(
    (error: unknown) => void unread.push(`the archive was not read: ${asUnread(error).message}`),
  );
  return { histories: archived === undefined ? [own] : [own, archived], unread };
}

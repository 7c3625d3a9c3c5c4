/** The newest backup of members that were found. It shows what was there, when no disk and no log does any more. */
import { QuorateError } from "../../../base/errors/errors.ts";
import type { Connection } from "../../../cluster-file/connection.ts";
import type { MemberList } from "../../../cluster-file/member-list.ts";
import { wasFound } from "../../../cluster-file/target.ts";
import { isStale, type Backup } from "../../../data/backup/backup.ts";
import { readCatalogue } from "../../../data/backup/catalogue.ts";
import { asFailure } from "../../../data/backup/failure.ts";
import { readContext } from "../../../data/backup/fetch.ts";
import type { Store } from "../../../data/backup/store.ts";
import type { BackupWorld } from "../../../world/world.ts";

export interface NewestBackup {
  readonly backup?: Backup | undefined;
  /** Why locations could not be read. */
  readonly unread: readonly string[];
  /** Where none counts: why one that is there was refused, such as for its signature. */
  readonly refusal?: string | undefined;
}

/** @param clusterIds whose backups count where the store does not know its cluster; by default, everybody's */
export async function readNewestBackup(store: Store, clusterIds?: readonly string[]): Promise<NewestBackup> {
  const isOfAnyCluster = store.cluster === undefined && store.isOfOnePlace !== true && clusterIds !== undefined;
  // The recent backups of a shared location may all be another cluster's.
  const catalogue = await readCatalogue(store, { recent: !isOfAnyCluster }).catch(asFailure);
  if (catalogue instanceof QuorateError) return { unread: [], refusal: catalogue.message };
  const counts = (backup: Backup): boolean =>
    !isStale(backup) && (!isOfAnyCluster || clusterIds.includes(backup.manifest.clusterId));
  // A place has a directory of its own, whichever IDs its cluster has had.
  const ofOtherIds = catalogue.isOfOnePlace === true ? catalogue.others : catalogue.earlier;
  const newest = [catalogue, ofOtherIds].flatMap((one) => one?.backups.find(counts) ?? []);
  const [backup] = newest.toSorted((a, b) => b.manifest.takenAt.localeCompare(a.manifest.takenAt));
  const refusal = backup === undefined ? catalogue.refused[0]?.message : undefined;
  return { backup, unread: catalogue.unreachable.map(({ message }) => message), refusal };
}

/** The locations of a file are not read: they may be remote, and an outage must not wait for them. */
export async function lastBackupOf(connection: Connection, world: BackupWorld): Promise<Backup | undefined> {
  if (!wasFound(connection) || connection.backup !== undefined) return undefined;
  return unlessFailing(async () => (await readNewestBackup(await world.backups())).backup);
}

/** @returns nothing also for a backup that is encrypted, while its key is not given */
export async function listInLastBackup(connection: Connection, world: BackupWorld): Promise<MemberList[]> {
  const backup = await lastBackupOf(connection, world);
  const context = backup && (await unlessFailing(async () => readContext(await world.backups(), backup)));
  if (backup === undefined || context === undefined) return [];
  const { clusterId, revision } = backup.manifest;
  return [{ source: "backup", of: backup.name, members: context.members, clusterId, revision: Number(revision) }];
}

/** The other sources remain. A restore reads the backups again, and says what is wrong with them. */
async function unlessFailing<T>(read: () => Promise<T>): Promise<T | undefined> {
  const result = await read().catch(asFailure);
  return result instanceof QuorateError ? undefined : result;
}

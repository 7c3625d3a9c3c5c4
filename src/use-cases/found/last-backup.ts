/** The newest backup of members that were found. It shows what was there, when no disk and no log does any more. */
import { QuorateError } from "../../base/errors/errors.js";
import type { Connection } from "../../cluster-file/connection.js";
import type { MemberList } from "../../cluster-file/member-list.js";
import { wasFound } from "../../cluster-file/target.js";
import { isStale, type Backup } from "../../data/backup/backup.js";
import { readCatalogue } from "../../data/backup/catalogue.js";
import { asFailure } from "../../data/backup/failure.js";
import { readContext } from "../../data/backup/fetch.js";
import type { BackupWorld } from "../../world/world.js";

/** Only the default locations are read: they are on this machine, so an outage does not wait for them. */
export async function lastBackupOf(connection: Connection, world: BackupWorld): Promise<Backup | undefined> {
  if (!wasFound(connection) || connection.backup !== undefined) return undefined;
  return unlessFailing(async () => {
    const catalogue = await readCatalogue(await world.backups(), { recent: true });
    // A place has a directory of its own, whichever IDs its cluster has had.
    const ofOtherIds = catalogue.isOfOnePlace === true ? catalogue.others : catalogue.earlier;
    const newest = [catalogue, ofOtherIds].flatMap((one) => one?.backups.find((backup) => !isStale(backup)) ?? []);
    return newest.toSorted((a, b) => b.manifest.takenAt.localeCompare(a.manifest.takenAt))[0];
  });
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

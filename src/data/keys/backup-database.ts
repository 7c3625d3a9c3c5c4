/** The database of a backup, in a work folder. */
import { join } from "node:path";
import { openBoltFile, type BoltFile } from "../../adapters/etcd/database/bolt-file.ts";
import { DamagedDatabase } from "../../adapters/etcd/database/bolt-meta.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { inWorkFolder } from "../../base/files/work-folder.ts";
import type { Backup } from "../backup/backup.ts";
import { fetchSnapshot, type Transfer } from "../backup/fetch.ts";
import { demandScratchRoom } from "../backup/scratch-room.ts";
import type { Store } from "../backup/store.ts";
import type { OpenDatabase } from "./open-database.ts";

/** @param work also gets the work folder @throws like `fetchSnapshot`; E_NO_SPACE; the errors of `work` */
export const withBackupDatabase = <T>(
  store: Store,
  backup: Backup,
  transfer: Transfer,
  work: (database: OpenDatabase, folder: string) => Promise<T>,
): Promise<T> =>
  inWorkFolder(async (folder) => {
    const path = join(folder, "snapshot.db");
    const { plainSize } = backup.manifest.parts.snapshot;
    demandScratchRoom(folder, plainSize, { code: "E_NO_SPACE", subject: `reading backup ${backup.name}` });
    await fetchSnapshot(store, backup, path, transfer);
    let file: BoltFile | undefined;
    try {
      file = openBoltFile(path, {
        progress: (done, total) => transfer.progress?.(done, total, "reading the database"),
      });
      return await work({ source: `backup ${backup.name}`, file, confirm: async () => undefined }, folder);
    } catch (error) {
      throw error instanceof DamagedDatabase
        ? new QuorateError("E_BACKUP_DAMAGED", error.message, { where: backup.name })
        : error;
    } finally {
      file?.close();
    }
  });

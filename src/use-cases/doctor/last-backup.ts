/** The newest backup in the operator's records of a place. It shows what data was there, when no log does any more. */
import { QuorateError } from "../../base/errors/errors.js";
import type { Connection } from "../../cluster-file/connection.js";
import { isStale } from "../../data/backup/backup.js";
import { readCatalogue } from "../../data/backup/catalogue.js";
import type { ClusterEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.js";
import type { BackupWorld } from "../../world/world.js";

/** Only the default location is read: it is on this machine, and belongs to one workload. */
export async function lastBackupOf(
  { workload, backup }: Connection,
  world: BackupWorld,
): Promise<ClusterEvidence["lastBackup"]> {
  if (workload === undefined || backup !== undefined) return undefined;
  try {
    const { backups } = await readCatalogue(await world.backups(), { recent: true });
    const { manifest } = backups.find((one) => !isStale(one)) ?? {};
    return manifest && { at: Date.parse(manifest.takenAt), revision: Number(manifest.revision) };
  } catch (error) {
    if (error instanceof QuorateError) return undefined;
    throw error;
  }
}

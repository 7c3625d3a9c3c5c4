import type { Backup } from "../backup/backup.js";
import { asFailure } from "../backup/failure.js";
import type { BackupRow } from "../backup/rows.js";
import type { Store } from "../backup/store.js";
import { readChain } from "./chain.js";
import { endTime } from "./read-segment.js";

/** Counts the RPO of the newest usable backup from the end of its chain. A chain that cannot be read does not count. */
export async function withArchive(
  store: Store,
  backups: readonly Backup[],
  rows: readonly BackupRow[],
): Promise<readonly BackupRow[]> {
  const row = rows.find(({ rpoMs }) => rpoMs !== undefined);
  const backup = backups.find(({ name }) => name === row?.name);
  if (row?.rpoMs === undefined || backup === undefined) return rows;
  const end = await endTime(store, await readChain(backup)).catch(asFailure);
  if (typeof end !== "string") return rows;
  const rpoMs = row.rpoMs - (Date.parse(end) - Date.parse(row.takenAt));
  return rows.map((one) => (one === row && rpoMs >= 0 ? { ...row, rpoMs } : one));
}

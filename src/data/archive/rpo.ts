import type { Backup } from "../backup/backup.ts";
import type { BackupRow } from "../backup/rows.ts";
import type { Store } from "../backup/store.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { readChain } from "./chain.ts";
import { endTime } from "./read-segment.ts";

/** A long chain that is not merged yet takes minutes to list, which must not hold back the report about backups. */
const listingMs = 15_000;

async function endOf(store: Store, backup: Backup): Promise<string | undefined> {
  try {
    return await endTime(store, await readChain(backup, AbortSignal.timeout(listingMs)));
  } catch (error) {
    if (error instanceof QuorateError) return undefined;
    throw error;
  }
}

/** Counts the RPO of the newest usable backup from the end of its chain. A chain that cannot be read does not count. */
export async function withArchive(
  store: Store,
  backups: readonly Backup[],
  rows: readonly BackupRow[],
): Promise<readonly BackupRow[]> {
  const row = rows.find(({ rpoMs }) => rpoMs !== undefined);
  const backup = backups.find(({ name }) => name === row?.name);
  if (row?.rpoMs === undefined || backup === undefined) return rows;
  const end = await endOf(store, backup);
  if (end === undefined) return rows;
  const rpoMs = row.rpoMs - (Date.parse(end) - Date.parse(row.takenAt));
  return rows.map((one) => (one === row && rpoMs >= 0 ? { ...row, rpoMs } : one));
}

/** What `quorate serve` reads of the backup locations, apart from what is due. */
import type { Backup } from "../../data/backup/backup.js";
import { readCatalogue } from "../../data/backup/catalogue.js";
import type { BackupRow } from "../../data/backup/rows.js";
import type { Store } from "../../data/backup/store.js";
import { reasonsByBackup } from "../backup/prune-backups.js";
import type { LocationTimeline } from "./timeline-types.js";
import { timelinesOf, withLatestSpans } from "./timeline.js";

export interface ListedBackups {
  /** Newest first. */
  readonly backups: readonly Backup[];
  /** Why retention keeps each, by its name. */
  readonly reasons: Awaited<ReturnType<typeof reasonsByBackup>>;
  readonly timelines: readonly LocationTimeline[];
}

/** Each listed backup costs requests. */
export async function listBackups(store: Store): Promise<ListedBackups> {
  const catalogue = await readCatalogue(store);
  const reasons = await reasonsByBackup(store, catalogue);
  return { backups: catalogue.backups, reasons, timelines: await timelinesOf(store, catalogue) };
}

/** Adds what the archive of the latest backup has gained since the timelines were read. */
export async function extendTimelines(
  store: Store,
  timelines: readonly LocationTimeline[],
  latest: BackupRow | undefined,
): Promise<readonly LocationTimeline[]> {
  const hasArchive = latest?.rpoMs !== undefined && latest.rpoMs < latest.ageMs;
  const { backups = [] } = hasArchive ? await readCatalogue(store, { recent: true }) : {};
  const backup = backups.find(({ name }) => name === latest?.name);
  return backup === undefined ? timelines : withLatestSpans(store, timelines, backup);
}

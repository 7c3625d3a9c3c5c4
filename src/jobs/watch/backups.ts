/** What `quorate serve` reads of the backup locations, apart from what is due. */
import type { Backup } from "../../data/backup/backup.ts";
import { readCatalogue } from "../../data/backup/catalogue.ts";
import type { BackupRow } from "../../data/backup/rows.ts";
import type { Store } from "../../data/backup/store.ts";
import { reasonsByBackup } from "../backup/prune-backups.ts";
import type { LocationTimeline } from "./timeline-types.ts";
import { timelinesOf, withLatestSpans } from "./timeline.ts";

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

import { withArchive } from "../../data/archive/rpo.ts";
import { readState } from "../../data/backup/read-state.ts";
import { rowsOf } from "../../data/backup/rows.ts";
import type { BackupState } from "../../data/backup/state.ts";
import type { World } from "../../world/world.ts";

/**
 * The backups in the vaults, and what is due, overdue or wrong. Never rejects because of a vault.
 * @param recent read only back to the newest proven backup, which is all that the schedule depends on
 * @param withOthers without a cluster file, also list the backups of other clusters; they count for no schedule
 * @throws QuorateError E_BACKUP_KEY when a signing key cannot be read
 */
export async function backupState(
  world: Pick<World, "backups" | "clock">,
  { recent = false, withOthers = false } = {},
): Promise<BackupState> {
  const store = await world.backups();
  const { catalogue, state } = await readState(store, world.clock, { recent });
  const backups = await withArchive(store, catalogue.backups, state.backups);
  const [latest, proven] = [state.latest, state.proven].map((row) => backups.find(({ name }) => name === row?.name));
  const { others } = catalogue;
  if (!withOthers || others === undefined) return { ...state, backups, latest, proven };
  if (store.target === undefined) {
    const manifests = [...others.backups, ...others.refused.flatMap(({ claim }) => claim ?? [])];
    const unlisted = [...new Set(manifests.map(({ manifest }) => manifest.cluster))];
    return { ...state, backups, latest, proven, ...(unlisted.length > 0 && { unlisted }) };
  }
  // Other clusters have keys of their own. That matters only when nothing else can be shown.
  const refused = catalogue.backups.length + catalogue.refused.length + others.backups.length > 0 ? [] : others.refused;
  return {
    ...state,
    backups: [...backups, ...rowsOf(others.backups, world.clock.now())],
    latest,
    proven,
    problems: [...state.problems, ...refused.map(({ vault, code, message }) => ({ vault, code, message }))],
  };
}

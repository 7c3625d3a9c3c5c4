import { withArchive } from "../../data/archive/rpo.js";
import { readCatalogue } from "../../data/backup/catalogue.js";
import { stateOf, type BackupState } from "../../data/backup/state.js";
import type { World } from "../../world/world.js";

/**
 * The backups in the vaults, and what is due, overdue or wrong. Never rejects because of a vault.
 * @param recent read only back to the newest proven backup, which is all that the schedule depends on
 * @throws QuorateError E_BACKUP_KEY when a signing key cannot be read
 */
export async function backupState(
  world: Pick<World, "backups" | "clock">,
  { recent = false } = {},
): Promise<BackupState> {
  const store = await world.backups();
  const catalogue = await readCatalogue(store, { recent });
  const state = stateOf(catalogue, store.settings, world.clock.now());
  const backups = await withArchive(store, catalogue.backups, state.backups);
  const [latest, proven] = [state.latest, state.proven].map((row) => backups.find(({ name }) => name === row?.name));
  return { ...state, backups, latest, proven };
}

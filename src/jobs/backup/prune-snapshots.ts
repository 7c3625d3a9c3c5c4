/** Removes the snapshots in the records that could not be encrypted, once a backup has made up for them. */
import { rm } from "node:fs/promises";
import { isExposed, savedIn, snapshotsFolder } from "../../adapters/records/saved-snapshots.js";
import { asFailure } from "../../data/backup/failure.js";
import type { ConnectedWorld } from "../../world/world.js";
import { backupState } from "./backup-state.js";

/** A mistake in a repair is noticed within this time, as a rule. */
const keptMs = 24 * 3_600_000;

/** @returns the paths of those that were a day old, and older than a restore-tested backup */
export async function pruneSnapshots(
  world: Pick<ConnectedWorld, "recordsFolder" | "backups" | "clock">,
): Promise<string[]> {
  // Without an answer of the cluster, its records may be unknown. The backup reports that.
  const records = await world.recordsFolder().catch(asFailure);
  const saved = typeof records === "string" ? await savedIn(snapshotsFolder(records)) : [];
  const old = saved.filter((one) => isExposed(one) && world.clock.now() - one.at > keptMs);
  if (old.length === 0) return [];
  const { proven } = await backupState(world, { recent: true });
  if (proven?.provenAt === undefined) return [];
  const paths = old.filter(({ at }) => at < Date.parse(proven.takenAt)).map(({ path }) => path);
  for (const path of paths) await rm(path, { force: true });
  return paths;
}

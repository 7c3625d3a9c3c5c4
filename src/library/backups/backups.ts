import type { BackupState } from "../../data/backup/state.js";
import { backupState } from "../../use-cases/backup/backup-state.js";
import type { Context } from "../context.js";

export interface Backups extends BackupState {
  /** The URLs of the vaults that were read. */
  readonly vaults: readonly string[];
  /** Without a cluster file: `cluster` in the rows of the cluster at the endpoints, if its ID is known. */
  readonly cluster?: string | undefined;
}

/** The catalogue, newest first, and what is due. */
export const backups = (context: Context): Promise<Backups> =>
  context.inVaults(async (world) => {
    const state = await backupState(world, { withOthers: true });
    const { vaults, cluster, connected } = await world.backups();
    return { ...state, vaults: vaults.map(({ url }) => url), ...(connected && { cluster }) };
  });

import { pruneBackups, type Pruned } from "./prune-backups.js";
import type { Context } from "../connect/context.js";

export interface PruneOptions {
  /** Decide, and remove nothing. */
  readonly dryRun?: boolean | undefined;
  /** Apply the rules also to the last backups from before each break in the cluster's history. */
  readonly oldHistory?: boolean | undefined;
}

/** Remove the backups that no rule of `backup.keep` keeps. */
export const prune = (context: Context, { dryRun = false, oldHistory }: PruneOptions = {}): Promise<Pruned> =>
  context.inVaults((world) => pruneBackups(world, { dryRun, oldHistory }));

import { pruneBackups, type Pruned } from "../../use-cases/backup/prune-backups.js";
import type { Context } from "../context.js";

export interface PruneOptions {
  /** Decide, and remove nothing. */
  readonly dryRun?: boolean | undefined;
}

/** Remove the backups that no rule of `backup.keep` keeps. */
export const prune = (context: Context, { dryRun = false }: PruneOptions = {}): Promise<Pruned> =>
  context.inVaults((world) => pruneBackups(world, { dryRun }));

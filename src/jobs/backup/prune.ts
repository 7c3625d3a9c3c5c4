import type { Context } from "../connect/context.ts";
import { pruneBackups, type Pruned, type PruneOptions } from "./prune-backups.ts";

/** Remove the backups that no rule of `backup.keep` keeps. */
export const prune = (context: Context, options: PruneOptions = {}): Promise<Pruned> =>
  context.inVaults((world) => pruneBackups(world, options));

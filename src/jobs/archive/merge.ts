import { count } from "../../base/errors/count.ts";
import type { MergeRow } from "../../data/archive/events.ts";
import { mergeChain } from "../../data/archive/merge.ts";
import { readCatalogue } from "../../data/backup/catalogue.ts";
import { problemIn, type VaultProblem } from "../../data/backup/failure.ts";
import type { Transfer } from "../../data/backup/fetch.ts";
import { ownAndEarlier, signingFor } from "../../data/backup/owner.ts";
import type { BackupWorld } from "../../world/world.ts";
import type { Context } from "../connect/context.ts";
import { inTransfer, type JobOptions } from "../run/job.ts";

/** Merge the small segments of every chain. */
export const mergeArchive = (context: Context, options: JobOptions = {}): Promise<MergedArchive> =>
  context.inVaults((world) => inTransfer(options, (transfer) => mergeChains(world, transfer)));

export interface MergedArchive {
  /** The chains in which something was done or is left to remove, the newest first. */
  readonly chains: readonly MergeRow[];
  readonly problems: readonly VaultProblem[];
}

/**
 * Merges every chain. A writer merges only the one that it continues.
 * Needs the signing key of the segments, but neither an identity nor the cluster.
 * @throws QuorateError E_BACKUP_KEY, E_INTERRUPTED
 */
export async function mergeChains(
  world: Pick<BackupWorld, "backups">,
  { signal, progress }: Transfer = {},
): Promise<MergedArchive> {
  const store = await world.backups();
  const { backups, unreachable } = ownAndEarlier(await readCatalogue(store));
  const chains: MergeRow[] = [];
  const problems = [...unreachable];
  for (const backup of backups.filter(({ signed }) => signed))
    for (const { vault } of backup.copies) {
      const warn = (error: unknown): undefined => void problems.push(problemIn(vault, error));
      const show = (read: number): void =>
        progress?.(0, undefined, `merging ${backup.name}: ${count(read, "segment")}`);
      show(0);
      const row = await mergeChain(signingFor(store, backup.manifest), vault, backup, {
        isComplete: true,
        signal,
        warn,
        progress: show,
      }).catch(warn);
      if (row !== undefined && (row.written + row.removed > 0 || row.keptFor !== undefined)) chains.push(row);
    }
  return { chains, problems };
}

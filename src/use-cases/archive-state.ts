/** What the archive contains, and whether it restores. */
import { join } from "node:path";
import { readChain } from "../archive/chain.js";
import type { Moment } from "../archive/moment.js";
import { endTime } from "../archive/read-segment.js";
import { snapshotAt, type Replayed } from "../archive/snapshot-at.js";
import { isUsable } from "../backup/backup.js";
import { readCatalogue } from "../backup/catalogue.js";
import { problemIn, type VaultProblem } from "../backup/failure.js";
import type { Transfer } from "../backup/fetch.js";
import { compareWithManifest } from "../backup/proof.js";
import { inWorkFolder } from "../files/work-folder.js";
import type { BackupWorld } from "../world/world.js";

/** The revisions that one backup and its segments lead to. */
export interface ChainRow {
  readonly backup: string;
  readonly first: string;
  readonly last: string;
  /** When `last` was received or backed up, in ISO 8601; undefined when its segment cannot be read. */
  readonly lastAt: string | undefined;
  readonly segments: number;
  readonly bytes: number;
}

/** The newest backup first. Of the segments, only the names and the last header are read. @throws QuorateError E_BACKUP_KEY */
export async function archiveState(
  world: Pick<BackupWorld, "backups">,
): Promise<{ chains: ChainRow[]; problems: VaultProblem[] }> {
  const store = await world.backups();
  const { backups, unreachable, refused } = await readCatalogue(store);
  const problems = [...unreachable, ...refused.map(({ name: _, ...problem }) => problem)];
  const chains: ChainRow[] = [];
  for (const backup of backups.filter(isUsable)) {
    const chain = await readChain(backup);
    const { end, afterGap, segments } = chain;
    const url = backup.copies.map(({ vault }) => vault.url).join(", ");
    problems.push(...chain.unreachable);
    if (afterGap !== undefined)
      problems.push({
        vault: url,
        code: "E_NOT_ARCHIVED",
        message: `revisions ${end + 1n} to ${afterGap - 1n} of ${backup.name} are missing`,
      });
    const sizes = [...new Map(segments.map(({ name, bytes }) => [name, bytes])).values()];
    chains.push({
      backup: backup.name,
      first: backup.manifest.compactRevision.replace(/^0$/, "1"),
      last: `${end}`,
      lastAt: await endTime(store, chain).catch((error: unknown) => void problems.push(problemIn({ url }, error))),
      segments: sizes.length,
      bytes: sizes.reduce((sum, bytes) => sum + bytes, 0),
    });
  }
  return { chains, problems };
}

/** Replay to a moment, and check the result in a throw-away etcd. @throws like `snapshotAt`; QuorateError E_BACKUP_PROOF */
export const verifyArchive = (world: BackupWorld, moment: Moment & Transfer): Promise<Replayed> =>
  inWorkFolder(async (folder) => {
    const file = join(folder, "replayed.db");
    const replayed = await snapshotAt(await world.backups(), moment, file);
    const scratch = await world.scratchEtcd(file, replayed.manifest.version);
    await compareWithManifest(scratch.member, replayed.manifest).finally(() => scratch.stop());
    return replayed;
  });

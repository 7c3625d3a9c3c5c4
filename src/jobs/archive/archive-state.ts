import { QuorateError } from "../../base/errors/errors.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import { readChain } from "../../data/archive/chain.ts";
import type { ChainRow } from "../../data/archive/events.ts";
import { findMoment } from "../../data/archive/moment.ts";
import { endTime } from "../../data/archive/read-segment.ts";
import type { Segments } from "../../data/archive/segments.ts";
import { isUsable } from "../../data/backup/backup.ts";
import { readCatalogue } from "../../data/backup/catalogue.ts";
import { problemIn, type VaultProblem } from "../../data/backup/failure.ts";
import { ownAndEarlier } from "../../data/backup/owner.ts";
import { failsAs } from "../../engine/steps/ask-cluster.ts";
import type { BackupWorld, World } from "../../world/world.ts";
import { currentMember } from "../connect/cluster-keys.ts";

/** The newest backup first. Of the segments, only the names and the last header are read. */
export async function archiveState(
  world: Pick<BackupWorld, "backups">,
): Promise<{ chains: ChainRow[]; problems: VaultProblem[] }> {
  const store = await world.backups();
  const { backups, unreachable, refused } = ownAndEarlier(await readCatalogue(store));
  const problems = [...unreachable, ...refused.map(({ vault, code, message }) => ({ vault, code, message }))];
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
    chains.push({
      backup: backup.name,
      first: backup.manifest.compactRevision.replace(/^0$/, "1"),
      last: `${end}`,
      lastAt: await endTime(store, chain).catch((error: unknown) => void problems.push(problemIn({ url }, error))),
      ...sizeOf(segments),
    });
  }
  return { chains, problems };
}

/** Vaults merge by themselves, so this is the size in the one that has the most bytes. */
function sizeOf({ listings }: Segments): Pick<ChainRow, "segments" | "bytes"> {
  let largest = { segments: 0, bytes: 0 };
  for (const listing of listings) {
    let bytes = 0;
    for (const segment of listing) bytes += segment.bytes;
    if (bytes >= largest.bytes) largest = { segments: listing.length, bytes };
  }
  return largest;
}

/** The number of revisions that the cluster has after the archive's. @throws like `findMoment`; E_NO_QUORUM */
export async function archiveLag(connection: Connection, world: Pick<World, "backups" | "cluster">): Promise<number> {
  const { chain, revision } = await findMoment(await world.backups(), { revision: "latest" });
  const member = await currentMember(connection, world);
  const status = await member.status(10_000).catch(failsAs("E_NO_QUORUM", "the revision is unknown", connection.name));
  if (status.clusterId === chain.backup.manifest.clusterId && status.revision >= revision)
    return Number(status.revision - revision);
  throw new QuorateError("E_NOT_ARCHIVED", "the cluster has another history than the archive");
}

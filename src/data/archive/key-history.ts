/** The changes of one key, through the backups of a cluster and the segments after each. */
import { Event_EventType } from "../../adapters/etcd/proto/kv.ts";
import { isUsable, type Backup, type Catalogue } from "../backup/backup.ts";
import { readCatalogue } from "../backup/catalogue.ts";
import { chooseBackup } from "../backup/choose.ts";
import { errorOf, stopIfAborted } from "../backup/failure.ts";
import type { Transfer } from "../backup/fetch.ts";
import { withRevisionsOf } from "../backup/histories.ts";
import { ownAndOthers } from "../backup/owner.ts";
import type { Store } from "../backup/store.ts";
import { withBackupDatabase } from "../keys/backup-database.ts";
import type { HistoryEntry } from "../keys/history-entry.ts";
import { storedHistory } from "../keys/key-history.ts";
import { readChain, type Chain } from "./chain.ts";
import { contentsIn } from "./contents.ts";

export interface ArchiveReading extends Transfer {
  /** Gets the names of backups that are not read and may have further changes, the oldest first. */
  onLeftOut(backups: readonly string[]): void;
}

/**
 * A later backup is fetched only where the archive does not lead to it.
 * @param from the first backup; by default the oldest that has an archive, or else the latest
 * @throws like `chooseBackup`, `fetchSnapshot` and `fromAnySegment`
 */
export async function* archivedHistory(
  store: Store,
  key: Uint8Array,
  from: string | undefined,
  transfer: ArchiveReading,
): AsyncGenerator<HistoryEntry, void> {
  let known = 0n;
  let exists = false;
  for (const chain of await chainsFrom(store, from, transfer)) {
    const { backup, end } = chain;
    if (BigInt(backup.manifest.revision) > known) {
      const read = await withBackupDatabase(store, backup, transfer, async ({ file }) =>
        storedHistory(file, key, known, exists),
      );
      const last = read.findLast(({ type }) => type !== "compacted");
      if (last !== undefined) exists = last.type === "change" && last.kv !== undefined;
      yield* read;
      known = BigInt(backup.manifest.revision);
    }
    for await (const { transactions } of contentsIn(store, chain, { first: known + 1n, last: end })) {
      stopIfAborted(transfer.signal);
      for (const { revision, seenAt, events } of transactions) {
        if (revision <= known) continue;
        known = revision;
        const event = events.findLast(({ kv }) => kv !== undefined && Buffer.compare(kv.key, key) === 0);
        if (event === undefined) continue;
        exists = event.type !== Event_EventType.DELETE;
        yield { type: "change", revision, kv: exists ? event.kv : undefined, seenAt: new Date(seenAt).toISOString() };
      }
    }
  }
  yield { type: "end", revision: known };
}

/** The oldest first. A cluster that was restored or emptied has another history. */
export function backupsAround(catalogue: Catalogue, chosen: Backup): Backup[] {
  const ofCluster = ownAndOthers(catalogue).backups.filter((one) => one.manifest.cluster === chosen.manifest.cluster);
  return withRevisionsOf(ofCluster, chosen)
    .filter((one) => one.name === chosen.name || isUsable(one))
    .reverse();
}

async function chainsFrom(store: Store, from: string | undefined, reading: ArchiveReading): Promise<Chain[]> {
  const catalogue = await readCatalogue(store);
  const chosen = chooseBackup(catalogue, from ?? "latest");
  const backups = backupsAround(catalogue, chosen);
  const place = backups.findIndex(({ name }) => name === chosen.name);
  const chains: Chain[] = [];
  for (const backup of backups.slice(from === undefined ? 0 : place)) {
    const chain = await readChain(backup);
    if (chain.unreachable[0] !== undefined) throw errorOf(chain.unreachable[0]);
    if (chains.length > 0 || chain.segments.length > 0 || backup.name === chosen.name) chains.push(chain);
  }
  const compacted = BigInt(chains[0]?.backup.manifest.compactRevision ?? 0);
  const older = backups.filter(({ manifest }) => BigInt(manifest.compactRevision) < compacted);
  if (older.length > 0) reading.onLeftOut(older.map(({ name }) => name));
  return chains;
}

/** A backup with the segments after it, up to one moment. */
import { stopIfAborted } from "../backup/failure.ts";
import type { Transfer } from "../backup/fetch.ts";
import { isOfOtherCluster } from "../backup/owner.ts";
import type { Store } from "../backup/store.ts";
import { withBackupDatabase } from "../keys/backup-database.ts";
import { indexedKeys } from "../keys/indexed-keys.ts";
import type { KeySet } from "../keys/key-set.ts";
import { Spool } from "../keys/spool.ts";
import { storedKeys } from "../keys/stored-keys.ts";
import { milliseconds } from "../../base/time/monotonic.ts";
import { contentsIn } from "./contents.ts";
import type { Reached } from "./events.ts";
import { findMoment, type Found, type Moment } from "./moment.ts";
import { Replay } from "./replay.ts";

const progressEveryMs = 100;

type Work<T> = (replay: Replay, reached: Reached) => Promise<T>;

export interface Replaying extends Transfer {
  readonly onApplied?: ((revision: bigint) => void) | undefined;
}

/** @throws like `fetchSnapshot` and `fromAnySegment`; E_NO_SPACE */
export function replayTo<T>(store: Store, { chain, ...found }: Found, transfer: Replaying, work: Work<T>): Promise<T> {
  const { backup } = chain;
  const { revision } = found;
  const start = revision < BigInt(backup.manifest.revision) ? revision : BigInt(backup.manifest.revision);
  return withBackupDatabase(store, backup, transfer, async ({ file }, folder) => {
    const spool = new Spool(folder, "replaying the archive");
    try {
      const replay = new Replay(file, spool, start);
      let seenAt = Date.parse(backup.manifest.takenAt);
      let shownAt = -Infinity;
      for await (const { transactions, leases } of contentsIn(store, chain, { first: start + 1n, last: revision })) {
        stopIfAborted(transfer.signal);
        if (milliseconds() - shownAt >= progressEveryMs) {
          shownAt = milliseconds();
          transfer.progress?.(0, undefined, `replaying revision ${replay.revision + 1n} of ${revision}`);
        }
        for (const [id, ttl] of leases) replay.leases.set(id, ttl);
        for (const transaction of transactions.filter(
          (one) => one.revision > replay.revision && one.revision <= revision,
        )) {
          replay.apply(transaction);
          seenAt = transaction.seenAt;
          transfer.onApplied?.(transaction.revision);
        }
      }
      return await work(replay, {
        ...found,
        backup,
        seenAt: new Date(seenAt).toISOString(),
        replayed: Number(revision - start),
      });
    } finally {
      spool.close();
    }
  });
}

/** Call `work` with the keys of a backup or of the archive. No etcd is started. @throws like `findMoment` and `replayTo` */
export async function withBackupKeys<T>(
  store: Store,
  moment: Moment & Transfer,
  work: (keys: KeySet, reached: Reached) => Promise<T>,
): Promise<T> {
  const located = await findMoment(store, moment);
  const isOther = isOfOtherCluster(store, located.chain.backup.manifest);
  const found = isOther ? { ...located, isOfOtherCluster: isOther } : located;
  const { chain, ...place } = found;
  const { backup } = chain;
  if (place.revision > BigInt(backup.manifest.revision))
    return replayTo(store, found, moment, ({ index, leases, revision }, reached) =>
      work({ source: `backup ${backup.name}`, revision, ...indexedKeys(index, leases) }, reached),
    );
  const reached = { ...place, backup, seenAt: new Date(backup.manifest.takenAt).toISOString(), replayed: 0 };
  return withBackupDatabase(store, backup, moment, (database) => work(storedKeys(database, place.revision), reached));
}

/** A backup with the segments after it, up to one moment. */
import { join } from "node:path";
import { stopIfAborted } from "../backup/failure.js";
import { fetchSnapshot, type Transfer } from "../backup/fetch.js";
import type { Store } from "../backup/store.js";
import { QuorateError } from "../../base/errors/errors.js";
import { openBoltFile, type BoltFile } from "../../adapters/etcd/database/bolt-file.js";
import { DamagedDatabase } from "../../adapters/etcd/database/bolt-meta.js";
import { inWorkFolder } from "../../base/files/work-folder.js";
import { indexedKeys } from "../keys/indexed-keys.js";
import type { KeySet } from "../keys/key-set.js";
import { Spool } from "../keys/spool.js";
import { milliseconds } from "../../base/time/monotonic.js";
import { contentsIn } from "./contents.js";
import type { Reached } from "./events.js";
import { findMoment, type Moment } from "./moment.js";
import { Replay } from "./replay.js";

const progressEveryMs = 100;

/** @throws like `findMoment`, `fetchSnapshot` and `fromAnySegment` */
export async function withReplay<T>(
  store: Store,
  moment: Moment & Transfer,
  work: (replay: Replay, reached: Reached) => Promise<T>,
): Promise<T> {
  const { chain, ...found } = await findMoment(store, moment);
  const [{ backup }, { revision }] = [chain, found];
  const start = revision < BigInt(backup.manifest.revision) ? revision : BigInt(backup.manifest.revision);
  return inWorkFolder(async (folder) => {
    await fetchSnapshot(store, backup, join(folder, "snapshot.db"), moment);
    const spool = new Spool(folder);
    let file: BoltFile | undefined;
    try {
      file = openBoltFile(join(folder, "snapshot.db"));
      const replay = new Replay(file, spool, start);
      let seenAt = Date.parse(backup.manifest.takenAt);
      let shownAt = -Infinity;
      for await (const { transactions, leases } of contentsIn(store, chain, { first: start + 1n, last: revision })) {
        stopIfAborted(moment.signal);
        if (milliseconds() - shownAt >= progressEveryMs) {
          shownAt = milliseconds();
          moment.progress?.(0, undefined, `replaying revision ${replay.revision + 1n} of ${revision}`);
        }
        for (const [id, ttl] of leases) replay.leases.set(id, ttl);
        for (const transaction of transactions.filter(
          (one) => one.revision > replay.revision && one.revision <= revision,
        )) {
          replay.apply(transaction);
          seenAt = transaction.seenAt;
        }
      }
      return await work(replay, {
        ...found,
        backup,
        seenAt: new Date(seenAt).toISOString(),
        replayed: Number(revision - start),
      });
    } catch (error) {
      throw error instanceof DamagedDatabase
        ? new QuorateError("E_BACKUP_DAMAGED", error.message, { where: backup.name })
        : error;
    } finally {
      file?.close();
      spool.close();
    }
  });
}

/** Call `work` with the keys of a backup or of the archive. No etcd is started. @throws like `withReplay` */
export const withBackupKeys = <T>(
  store: Store,
  moment: Moment & Transfer,
  work: (keys: KeySet, reached: Reached) => Promise<T>,
): Promise<T> =>
  withReplay(store, moment, ({ index, leases, revision }, reached) =>
    work({ source: `backup ${reached.backup.name}`, revision, ...indexedKeys(index, leases) }, reached),
  );

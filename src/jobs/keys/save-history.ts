/**
 * Saves etcd's history as a snapshot. A watch from the oldest revision would race with the next compaction, and slow
 * the member's clients while it is far behind.
 */
import { asEtcdError, type Member } from "../../adapters/etcd/cluster.ts";
import { saveHistory, sealHistories, type SavedHistories } from "../../adapters/records/saved-histories.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { again, byHand, joined, repeating } from "../../base/errors/advice.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import { stopIfAborted } from "../../data/backup/failure.ts";
import type { Transfer } from "../../data/backup/fetch.ts";
import { watchedSnapshot } from "../../data/backup/watched-snapshot.ts";
import type { ConnectedWorld } from "../../world/world.ts";
import { currentMember } from "../connect/cluster-keys.ts";

/** @throws QuorateError E_NO_QUORUM, E_KEYS_READ, E_JOURNAL, E_SNAPSHOT, E_INTERRUPTED */
export async function saveClusterHistory(
  connection: Connection,
  world: ConnectedWorld,
  transfer: Transfer,
): Promise<SavedHistories> {
  return readHistoryOf(await currentMember(connection, world), transfer, async (snapshot, about) =>
    saveHistory(await world.recordsFolder(), { ...about, now: world.clock.now() }, snapshot, world.sealer),
  );
}

/** However `work` ends, no history stays in clear after it where the backups are encrypted. */
export async function sealingHistories<T>(world: ConnectedWorld, work: () => Promise<T>): Promise<T> {
  const { sealer, clock } = world;
  try {
    return await work();
  } finally {
    // Records that cannot be found or listed have got no history, and the result of `work` says more.
    if (sealer !== undefined)
      await world
        .recordsFolder()
        .then((records) => sealHistories(records, sealer, clock.now()))
        .catch(() => undefined);
  }
}

/** For a run that has lacked the key of a saved history. */
export const withIdentity: Remedy = repeating`to read the history that an earlier run has saved, run the same command with \`--identity KEY_FILE\`, the key of a recipient`;

/** @throws QuorateError E_KEYS_READ, E_SNAPSHOT, E_INTERRUPTED; the errors of `save` */
export async function readHistoryOf<T>(
  member: Member,
  transfer: Transfer,
  save: (snapshot: () => AsyncIterable<Uint8Array>, about: { clusterId: string; bytes: bigint }) => Promise<T>,
): Promise<T> {
  try {
    const { clusterId, dbSize: bytes } = await member.status(10_000);
    const onBytes = (soFar: number): void => transfer.progress?.(soFar, Number(bytes), "saving etcd's history");
    const snapshot = (): AsyncIterable<Uint8Array> => watchedSnapshot(member, { signal: transfer.signal, onBytes });
    return await save(snapshot, { clusterId, bytes });
  } catch (error) {
    stopIfAborted(transfer.signal);
    if (error instanceof QuorateError) throw error;
    throw new QuorateError("E_KEYS_READ", `etcd's history cannot be saved: ${asEtcdError(error).message}`, {
      remedies: [again, joined("; ", byHand`with authentication, a snapshot needs a user with the role root`)],
    });
  }
}

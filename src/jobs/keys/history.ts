import { bytesOf, type Bytes } from "../../adapters/etcd/keys/bytes.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { archivedHistory } from "../../data/archive/key-history.ts";
import type { HistoryEntry } from "../../data/keys/history-entry.ts";
import { historyOfDatabase } from "../../data/keys/key-history.ts";
import { demandClient } from "../connect/ask-health.ts";
import { historyToPresent } from "./collect-history.ts";
import type { Context } from "../connect/context.ts";
import { withSnapshotFile } from "../connect/snapshot/snapshot-file.ts";
import { demandOneSource, type ReadingChoice } from "../connect/snapshot/source-choice.ts";
import type { JobOptions } from "../run/job.ts";

/**
 * `backup` is the first one to read; by default the oldest that has an archive, or else the latest. With `living`, the
 * history goes on in the running cluster, and needs no backup.
 */
export interface KeyHistoryOptions extends Omit<ReadingChoice, "revision" | "time">, JobOptions {
  readonly key: Bytes;
}

/** Call `work` with the changes of one key, the oldest first. They can be read only until it ends. */
export async function readHistory<T>(
  context: Context,
  options: KeyHistoryOptions,
  work: (history: AsyncIterable<HistoryEntry>) => Promise<T>,
): Promise<T> {
  const { snapshot, backup, signal } = options;
  const key = bytesOf(options.key);
  demandOneSource(options);
  const onLeftOut = (backups: readonly string[]): void => void options.onEvent?.({ type: "backups-left-out", backups });
  if (options.living === true)
    return context.inConnection(async (connection, world) => {
      if (backup !== undefined) throw new QuorateError("E_USAGE", "name either a backup or the running cluster");
      await demandClient(connection, world);
      const onUnread = (why: string): void => void options.onEvent?.({ type: "backups-unread", why });
      return work(historyToPresent(connection, world, { key, signal, onUnread, onLeftOut }));
    });
  if (snapshot === undefined)
    return context.inVaults(async (world) =>
      work(archivedHistory(await world.backups(), key, backup, { signal, onLeftOut })),
    );
  return withSnapshotFile(context, snapshot, options, (database) => work(historyOfDatabase(database, key)));
}

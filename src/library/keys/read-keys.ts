import { QuorateError } from "../../base/errors/errors.js";
import { withBackupKeys } from "../../data/archive/replayed.js";
import type { Bytes } from "../../adapters/etcd/keys/bytes.js";
import type { KeySet } from "../../data/keys/key-set.js";
import { demandClient } from "../../use-cases/inspect/health.js";
import { clusterKeys } from "../../use-cases/keys/cluster-keys.js";
import type { Context } from "../context.js";
import { readKeysOfFile } from "../files/read-file.js";
import { demandOneSource, type ReadingChoice } from "../files/snapshot-file.js";

/** By default the latest backup. */
export interface ReadKeysOptions extends ReadingChoice {
  /** The keys that will be read, for a user of the running cluster who may read no others. */
  readonly prefix?: Bytes | undefined;
}

/** Call `work` with the keys at one revision. They can be read only until it ends. */
export async function readKeys<T>(
  context: Context,
  options: ReadKeysOptions,
  work: (keys: KeySet) => Promise<T>,
): Promise<T> {
  const { backup, revision, time, snapshot } = options;
  if (snapshot !== undefined) return readKeysOfFile(context, snapshot, options, work);
  demandOneSource(options);
  if (options.living !== true)
    return context.inVaults(async (world) =>
      withBackupKeys(await world.backups(), { name: backup, revision, time }, (keys, reached) => {
        options.onEvent?.({ type: "moment-reached", reached });
        return work({ ...keys, origin: { backup: reached.backup.name } });
      }),
    );
  return context.inConnection(async (connection, world) => {
    if (backup !== undefined) throw new QuorateError("E_USAGE", "name either a backup or the running cluster");
    if (time !== undefined)
      throw new QuorateError("E_USAGE", "a running cluster has revisions, but no times", {
        next: "add `--from latest` to read the archive",
      });
    await demandClient(connection, world);
    const at = revision === "latest" ? undefined : revision || undefined;
    return work(await clusterKeys(connection, world, at, options.prefix));
  });
}

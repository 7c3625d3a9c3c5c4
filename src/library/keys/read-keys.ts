import { QuorateError } from "../../base/errors/errors.js";
import { withBackupKeys } from "../../data/archive/replayed.js";
import type { KeySet } from "../../data/keys/key-set.js";
import { demandClient } from "../../use-cases/inspect/health.js";
import { clusterKeys } from "../../use-cases/keys/cluster-keys.js";
import type { Context } from "../context.js";
import type { JobOptions } from "../job.js";
import type { BackupChoice } from "../restore/source.js";

/** By default the latest backup. */
export interface ReadKeysOptions extends BackupChoice, Pick<JobOptions, "onEvent"> {
  /** Read the running cluster, at `revision` or as it is now. */
  readonly living?: boolean | undefined;
}

/** Call `work` with the keys at one revision. They can be read only until it ends. */
export function readKeys<T>(
  context: Context,
  options: ReadKeysOptions,
  work: (keys: KeySet) => Promise<T>,
): Promise<T> {
  const { backup, revision, time } = options;
  if (options.living !== true)
    return context.inVaults(async (world) =>
      withBackupKeys(await world.backups(), { name: backup, revision, time }, (keys, reached) => {
        options.onEvent?.({ type: "moment-reached", reached });
        return work(keys);
      }),
    );
  return context.inApi(async (spec, api) => {
    if (backup !== undefined) throw new QuorateError("E_USAGE", "name either a backup or the running cluster");
    if (time !== undefined)
      throw new QuorateError("E_USAGE", "a running cluster has revisions, but no times", {
        next: "add `--from latest` to read the archive",
      });
    await demandClient(spec, api);
    return work(await clusterKeys(spec, api, revision === "latest" ? undefined : revision || undefined));
  });
}

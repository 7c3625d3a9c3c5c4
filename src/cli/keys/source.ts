/** Opens the keys that the operator has named. */
import type { Moment } from "../../data/archive/moment.js";
import { withBackupKeys } from "../../data/archive/replayed.js";
import { QuorateError } from "../../base/errors/errors.js";
import type { KeySet } from "../../data/keys/key-set.js";
import { reachedLines } from "../../render/archive-text.js";
import { clusterKeys } from "../../use-cases/keys/cluster-keys.js";
import { demandClient } from "../../use-cases/inspect/health.js";
import type { MomentOptions } from "../moment-options.js";
import type { Session } from "../session.js";
import type { VaultOptions } from "../vault-options.js";
import { inBackups, inCluster } from "../world.js";

export interface SourceOptions extends VaultOptions, MomentOptions {
  readonly from?: string;
  readonly prefix?: string;
}

/** The name that stands for the running cluster. */
export const living = "living";

export const momentOf = ({ from, revision, time }: SourceOptions): Moment => ({ name: from, revision, time });

/** Reports on standard error what was opened. */
export function withKeys<T>(
  session: Session,
  options: VaultOptions,
  moment: Moment,
  work: (keys: KeySet) => Promise<T>,
): Promise<T> {
  if (moment.name !== living)
    return inBackups(session, options, async (world) =>
      withBackupKeys(await world.backups(), moment, (keys, reached) => {
        session.note(...reachedLines(reached));
        return work(keys);
      }),
    );
  return inCluster(session, async (spec, api) => {
    if (moment.time !== undefined)
      throw new QuorateError("E_USAGE", "a running cluster has revisions, but no times", {
        next: "add `--from latest` to read the archive",
      });
    await demandClient(spec, api);
    const keys = await clusterKeys(spec, api, moment.revision === "latest" ? undefined : moment.revision || undefined);
    session.note(`Revision ${keys.revision} of ${keys.source}`);
    return work(keys);
  });
}

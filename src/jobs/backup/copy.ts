import { QuorateError } from "../../base/errors/errors.ts";
import type { Copied } from "../../data/backup/copied.ts";
import { copyInto } from "./copy-backups.ts";
import { openBeside } from "../../world/open-backups.ts";
import type { Context } from "../connect/context.ts";
import { inTransfer, type JobOptions } from "../run/job.ts";
export interface CopyBackupsOptions extends JobOptions {
  /** A backup's name, number or label, "proven" or "latest". Default: all. */
  readonly backup?: string | undefined;
  /** A directory, ssh:// or s3:// URL. Default: each of the cluster's locations gets what the others have. */
  readonly to?: string | undefined;
}

/** Copy the backups that a location lacks, with their test results, pins and archives. */
export const copyBackups = (context: Context, options: CopyBackupsOptions = {}): Promise<Copied> =>
  context.inVaults(async (world) => {
    const own = await world.backups();
    const { store, targets } =
      options.to === undefined ? { store: own, targets: own.vaults } : await openBeside(own, options.to, context.cwd);
    if (store.vaults.length < 2)
      throw new QuorateError("E_USAGE", "a copy needs a second backup location", {
        found: `only ${store.vaults[0]?.url}`,
        next: "name another location with --to, or the source with --vault",
      });
    try {
      return await inTransfer(options, (transfer) => copyInto(store, targets, options.backup, transfer));
    } finally {
      if (store !== own) await store.close();
    }
  });

import type { Backup } from "../../data/backup/backup.ts";
import { readCatalogue } from "../../data/backup/catalogue.ts";
import { chooseBackup } from "../../data/backup/choose.ts";
import type { VaultProblem } from "../../data/backup/failure.ts";
import { verifyBackup, type Verified } from "./verify-backup.ts";
import type { Context } from "../connect/context.ts";
import { inTransfer, type JobOptions } from "../run/job.ts";

export interface VerifyOptions extends JobOptions {
  /** A backup's name, number or label, "proven", or "latest", which is the default. */
  readonly backup?: string | undefined;
  /** Choose among the newest backups only, which is faster in a large vault. */
  readonly recent?: boolean | undefined;
}

export interface VerifyResult {
  readonly backup: Backup;
  /** Its `proven` is empty when no copy restores. */
  readonly verified: Verified;
  /** Those of the proof, and vaults that are unreachable or whose manifest of this backup was refused. */
  readonly problems: readonly VaultProblem[];
}

/** Restore each copy of a backup into a throw-away etcd, and compare it with the manifest. */
export const verify = (context: Context, options: VerifyOptions = {}): Promise<VerifyResult> =>
  context.inVaults(async (world) => {
    const catalogue = await readCatalogue(await world.backups(), { recent: options.recent ?? false });
    const backup = chooseBackup(catalogue, options.backup ?? "latest");
    const verified = await inTransfer(options, (transfer) => verifyBackup(world, backup, transfer));
    const refused = catalogue.refused.flatMap(({ name, ...problem }) => (name === backup.name ? [problem] : []));
    return { backup, verified, problems: [...catalogue.unreachable, ...refused, ...verified.problems] };
  });

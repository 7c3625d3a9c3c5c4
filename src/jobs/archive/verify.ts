import { join } from "node:path";
import { inWorkFolder } from "../../base/files/work-folder.js";
import type { Moment } from "../../data/archive/moment.js";
import { snapshotAt, type Replayed } from "../../data/archive/snapshot-at.js";
import type { Transfer } from "../../data/backup/fetch.js";
import { compareWithManifest } from "../../data/backup/proof.js";
import type { BackupWorld } from "../../world/world.js";
import type { Context } from "../connect/context.js";
import { inTransfer, type JobOptions } from "../run/job.js";

/** By default, the end of the archive. */
export interface VerifyArchiveOptions extends JobOptions, Pick<Moment, "revision" | "time"> {}

/** Replay the archive up to a moment, and check the result in a throw-away etcd. */
export function verifyArchive(context: Context, options: VerifyArchiveOptions = {}): Promise<Replayed> {
  const { time, revision = time === undefined ? "latest" : undefined } = options;
  return context.inVaults((world) =>
    inTransfer(options, (transfer) => replayAndCheck(world, { revision, time, ...transfer })),
  );
}

/** Replay to a moment, and check the result in a throw-away etcd. @throws like `snapshotAt`; E_BACKUP_PROOF */
export const replayAndCheck = (world: BackupWorld, moment: Moment & Transfer): Promise<Replayed> =>
  inWorkFolder(async (folder) => {
    const file = join(folder, "replayed.db");
    const replayed = await snapshotAt(await world.backups(), moment, file);
    const scratch = await world.scratchEtcd(file, replayed.manifest.version);
    await compareWithManifest(scratch.member, replayed.manifest).finally(() => scratch.stop());
    return replayed;
  });

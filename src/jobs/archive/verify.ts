import { join } from "node:path";
import { inWorkFolder } from "../../base/files/work-folder.ts";
import type { Moment } from "../../data/archive/moment.ts";
import { snapshotAt, type Replayed } from "../../data/archive/snapshot-at.ts";
import type { Transfer } from "../../data/backup/fetch.ts";
import { compareWithManifest } from "../../data/backup/proof.ts";
import type { BackupWorld } from "../../world/world.ts";
import type { Context } from "../connect/context.ts";
import { inTransfer, type JobOptions } from "../run/job.ts";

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

import { resolve } from "node:path";
import { QuorateError } from "../../base/errors/errors.ts";
import { repeating } from "../../base/errors/advice.ts";
import { inWorkFolder } from "../../base/files/work-folder.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { asFailure } from "../../data/backup/failure.ts";
import { snapshotContent } from "../../data/backup/snapshot-content.ts";
import { recordRestored } from "../../world/cluster-id.ts";
import type { Context } from "../connect/context.ts";
import { demandOneSource, type SourceChoice } from "../connect/snapshot/source-choice.ts";
import { withUnpacked } from "../connect/snapshot/unpacked.ts";
import { inFileWork, inTransfer, type JobOptions } from "../run/job.ts";
import type { FetchedSnapshot } from "./restore-source.ts";
import { sourceOf } from "./source.ts";
import type { RestoredFolders } from "./to-dir/restored-folders.ts";
import { planFolders, writeFolders, type BackupFolderChoice, type FolderChoice } from "./to-dir/write-directories.ts";

/** By default from the latest proven backup, with all later writes that the backup locations can give. */
export interface RestoreToFolderOptions extends FolderChoice, SourceChoice, JobOptions {}

/** The members are by default those of the backup. */
export interface RestoreBackupToFolderOptions extends BackupFolderChoice, SourceChoice, JobOptions {}

/** Write a data folder for each member of a new cluster. Nothing is started, and no name is resolved. */
export async function restoreToFolder(
  context: Context,
  options: RestoreBackupToFolderOptions,
): Promise<RestoredFolders> {
  const { snapshot, revision } = options;
  demandOneSource(options);
  if (snapshot !== undefined && revision !== undefined)
    throw new QuorateError("E_USAGE", "only chosen keys can be restored from an earlier revision of a file", {
      next: "leave out --revision",
    });
  const choice = { ...options, folder: resolve(context.cwd, options.folder) };
  if (snapshot !== undefined) {
    const plan = planFolders(choice);
    return withUnpacked(context, snapshot, options, (unpacked) =>
      inFileWork(options, (progress) => writeFolders(plan, { ...unpacked, others: [] }, Date.now(), progress)),
    );
  }
  // A mistake in the members is reported before the transfer.
  const given = options.initialCluster === undefined ? undefined : planFolders(choice);
  return context.inVaults((world, spec) =>
    inWorkFolder(async (folder) => {
      const source = sourceOf(world, context, options);
      const fetched = await inTransfer(options, (transfer) => source.fetch(folder, transfer));
      if (options.acceptNoAuth !== true) await demandKeptAuth(fetched, spec);
      const plan = given ?? planFolders(choice, await fetched.readMembers?.());
      const now = world.clock.now();
      const written = await inFileWork(options, (progress) => writeFolders(plan, fetched, now, progress));
      if (fetched.clusterId !== undefined) {
        const predecessor = { clusterId: fetched.clusterId, until: new Date(now).toISOString() };
        await recordRestored(written.clusterId, predecessor, context.options.env);
      }
      return written;
    }),
  );
}

/**
 * Data directories get the users of their backup, so one from before authentication would open a cluster.
 * @throws QuorateError E_AUTH_OFF
 */
async function demandKeptAuth(fetched: FetchedSnapshot, spec: Spec | undefined): Promise<void> {
  if (spec?.auth?.enabled === false || snapshotContent(fetched.file).roots !== undefined) return;
  const witness = spec?.auth === undefined ? await laterBackupWithAuth(fetched) : "the cluster file";
  if (witness === undefined) return;
  throw new QuorateError("E_AUTH_OFF", `${fetched.title} has no authentication, but ${witness} has it enabled`, {
    found: "data directories get only the users of their backup; nothing was written",
    remedies: [
      repeating`to give every client full access, run the same command with --accept-no-auth; or name a later backup`,
    ],
  });
}

async function laterBackupWithAuth({ readNewest }: FetchedSnapshot): Promise<string | undefined> {
  const newest = await readNewest?.().catch(asFailure);
  if (newest === undefined || newest instanceof QuorateError) return undefined;
  return newest.context.auth?.enabled === true ? `the later backup ${newest.name}` : undefined;
}

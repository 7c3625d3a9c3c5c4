/** Data directories get the users of their backup, so one from before authentication would open a cluster. */
import { QuorateError } from "../../../base/errors/errors.js";
import type { Spec } from "../../../cluster-file/spec.js";
import { asFailure } from "../../../data/backup/failure.js";
import { snapshotContent } from "../../../data/backup/snapshot-content.js";
import type { FetchedSnapshot } from "../restore-source.js";

/** @throws QuorateError E_AUTH_OFF */
export async function demandKeptAuth(fetched: FetchedSnapshot, spec: Spec | undefined): Promise<void> {
  if (spec?.auth?.enabled === false || snapshotContent(fetched.file).roots !== undefined) return;
  const witness = spec?.auth === undefined ? await laterBackupWithAuth(fetched) : "the cluster file";
  if (witness === undefined) return;
  throw new QuorateError("E_AUTH_OFF", `${fetched.title} has no authentication, but ${witness} has it enabled`, {
    found: "data directories get only the users of their backup; nothing was written",
    next: "to give every client full access, run the same command with --accept-no-auth; or name a later backup",
  });
}

async function laterBackupWithAuth({ readNewest }: FetchedSnapshot): Promise<string | undefined> {
  const newest = await readNewest?.().catch(asFailure);
  if (newest === undefined || newest instanceof QuorateError) return undefined;
  return newest.context.auth?.enabled === true ? `the later backup ${newest.name}` : undefined;
}

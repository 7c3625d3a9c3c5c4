import { problemIn } from "../../data/backup/failure.ts";
import type { BackupState } from "../../data/backup/state.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { within } from "../../base/time/within.ts";
import type { World } from "../../world/world.ts";

/** A vault that hangs must not hold back the report about the members for long. */
const timeoutMs = 20_000;

/** What `status` and `advise` report about backups; undefined without `backup` in the cluster file. */
export async function backupSummary(
  { backup }: Pick<Connection, "backup">,
  world: Pick<World, "backups" | "clock">,
): Promise<Pick<BackupState, "latest" | "overdue" | "problems"> | undefined> {
  if (backup === undefined) return undefined;
  const { backupState } = await import("./backup-state.ts");
  try {
    const state = await within(timeoutMs, backupState(world, { recent: true }), undefined);
    if (state === undefined) throw new QuorateError("E_VAULT", `not read within ${timeoutMs / 1000} s`);
    return { latest: state.latest, overdue: state.overdue, problems: state.problems };
  } catch (error) {
    const url = backup.to.map((vault) => vault.url).join(", ") || "the default vault";
    return { latest: undefined, overdue: [], problems: [problemIn({ url }, error)] };
  }
}

/** The backups and copies of a schedule that `quorate serve` runs. A timer runs `quorate backup --if-due`. */
import type { BackupState } from "../../data/backup/state.ts";
import type { BackupWorld } from "../../world/world.ts";
import type { Context } from "../connect/context.ts";
import type { JobOptions } from "../run/job.ts";
import { backupState } from "./backup-state.ts";
import { inBackupTurn } from "./backup-turn.ts";
import { backup } from "./backup.ts";
import { copyRound } from "./due-copies.ts";
import type { Round } from "./options.ts";

/** What the locations have, as far as the schedule depends on it, and what is due. */
export const dueState = (world: BackupWorld): Promise<BackupState> => backupState(world, { recent: true });

/** A timer or an operator may have taken the backup since it was found to be due. */
export function backupIfStillDue(context: Context, options: JobOptions): Promise<Round> {
  return context.inVaults(async (world) =>
    inBackupTurn(await world.backups(), options.signal, async () => {
      const { due } = await dueState(world);
      return due === "backup" ? backup(context, { ...options, scheduled: true, fill: true }) : { problems: [] };
    }),
  );
}

export const copyIfDue = (context: Context, { signal }: JobOptions): Promise<Round> =>
  context.inVaults((world) => copyRound(world, { signal }));

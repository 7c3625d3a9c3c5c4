/** The backups and copies of a schedule that `quorate serve` runs. A timer runs `quorate backup --if-due`. */
import type { BackupState } from "../../data/backup/state.js";
import type { BackupWorld } from "../../world/world.js";
import type { Context } from "../connect/context.js";
import type { JobOptions } from "../run/job.js";
import { backupState } from "./backup-state.js";
import { inBackupTurn } from "./backup-turn.js";
import { backup } from "./backup.js";
import { copyRound } from "./due-copies.js";
import type { Round } from "./options.js";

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

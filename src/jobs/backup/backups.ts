import { readTakenElsewhere } from "../../data/backup/last-taken.ts";
import type { BackupState } from "../../data/backup/state.ts";
import { backupState } from "./backup-state.ts";
import type { LastRehearsals } from "../../adapters/records/rehearsal.ts";
import { lastRehearsals } from "../run/last-rehearsals.ts";
import type { Context } from "../connect/context.ts";

/** A rehearsal of `recover` or `rebuild` is listed only if it has found an obstacle. */
export interface Backups extends BackupState, LastRehearsals {
  /** The URLs of the vaults that were read. */
  readonly vaults: readonly string[];
  /** `backup.zone`, if the file has one. */
  readonly zone?: string | undefined;
  /** Without a cluster file: `cluster` in the rows of the cluster at the endpoints, if its ID is known. */
  readonly cluster?: string | undefined;
}

/** The catalogue, newest first, what is due, and the last rehearsals. */
export const backups = (context: Context): Promise<Backups> =>
  context.inVaults(async (world, spec) => {
    const state = await backupState(world, { withOthers: true });
    const store = await world.backups();
    const { vaults, cluster, connected, target, elsewhere, settings } = store;
    const takenElsewhere = await readTakenElsewhere(store);
    // Vaults that were named without a cluster belong to no records.
    const last = (spec ?? cluster ?? connected) === undefined ? {} : await rehearsalsToList(context);
    return {
      ...state,
      zone: settings.zone,
      vaults: vaults.map(({ url }) => url),
      ...(target && { cluster }),
      ...(elsewhere?.length && { elsewhere }),
      ...(takenElsewhere && { takenElsewhere }),
      ...last,
    };
  });

async function rehearsalsToList(context: Context): Promise<LastRehearsals> {
  const askForRecords = (): Promise<string> => context.inConnection((_, world) => world.recordsFolder());
  const last = await lastRehearsals(await context.readConnection(), askForRecords);
  const rehearsals = last.rehearsals?.filter(({ repair, wouldWork }) => repair === "restore" || !wouldWork);
  return { ...last, rehearsals };
}

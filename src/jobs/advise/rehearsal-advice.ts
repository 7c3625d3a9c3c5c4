/** What `advise` says about rehearsals. */
import { within } from "../../base/time/within.js";
import type { Connection } from "../../cluster-file/connection.js";
import type { Advice } from "../../engine/diagnosis/advice/advice.js";
import { adviseOnRehearsals, canRehearse } from "../../engine/diagnosis/advice/rehearsals.js";
import type { ConnectedWorld } from "../../world/world.js";
import { lastRehearsals } from "../run/last-rehearsals.js";

type Needed = Pick<ConnectedWorld, "backups" | "clock" | "recordsFolder">;

/** Only a note depends on the vaults, so it is not worth a long wait. */
const timeoutMs = 10_000;

export async function rehearsalAdvice(connection: Connection, world: Needed): Promise<Advice[]> {
  const [last, hasTestedBackup] = await Promise.all([
    lastRehearsals(connection, () => world.recordsFolder()),
    canRehearse(connection) && within(timeoutMs, findsTestedBackup(world), false),
  ]);
  return adviseOnRehearsals(connection, { ...last, hasTestedBackup, now: world.clock.now() });
}

/** Never rejects: vaults that cannot be read have advice of their own. */
async function findsTestedBackup(world: Needed): Promise<boolean> {
  const { backupState } = await import("../backup/backup-state.js");
  const state = await backupState(world, { recent: true }).catch(() => undefined);
  return state?.proven !== undefined;
}

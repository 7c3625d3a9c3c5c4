import { within } from "../../base/time/within.ts";
import { specBehind, type Connection } from "../../cluster-file/connection.ts";
import type { Advice } from "../../engine/diagnosis/advice/advice.ts";
import { mostSevereFirst } from "../../engine/diagnosis/advice/advise.ts";
import type { IdleHealing } from "../../engine/diagnosis/advice/idle-healing.ts";
import { adviseOnRehearsals, canRehearse } from "../../engine/diagnosis/advice/rehearsals.ts";
import { platformKeeps } from "../../platforms/of-cluster.ts";
import { connectedWorld } from "../../world/connected.ts";
import type { ConnectedWorld } from "../../world/world.ts";
import type { Context } from "../connect/context.ts";
import { lastRehearsals } from "../run/last-rehearsals.ts";
import { adviceOnHealing, idleHealing } from "../status/idle-healing.ts";
import { adviceOf, adviceOfConnection } from "./collect-advice.ts";
import { storageAdvice } from "./storage-advice.ts";

/** Problems and risks of the cluster. Without a cluster file, a note says what was not checked. */
export async function advise(context: Context): Promise<readonly Advice[]> {
  const connection = await context.readConnection();
  if (specBehind(connection) === undefined)
    return context.inConnection((_, world) =>
      together(
        [adviceOfConnection(connection, world), rehearsalAdvice(connection, world), storageAdvice(connection, world)],
        idleHealing(connection, context.file),
      ),
    );
  // An expired login of kubeadm is a cause to show, and no reason to fail.
  return context.inWorld({ observing: platformKeeps(connection, "certificates") }, (spec, world) =>
    together(
      [
        adviceOf(spec, world),
        rehearsalAdvice(spec, connectedWorld(spec, world)),
        storageAdvice(spec, connectedWorld(spec, world)),
      ],
      idleHealing(spec, context.file, { spec, world }),
    ),
  );
}

async function together(
  advising: readonly Promise<readonly Advice[]>[],
  asking: Promise<IdleHealing | undefined>,
): Promise<readonly Advice[]> {
  const [advice, idle] = await Promise.all([Promise.all(advising), asking]);
  return mostSevereFirst([...advice.flat(), ...(idle === undefined ? [] : [adviceOnHealing(idle)])]);
}

type Needed = Pick<ConnectedWorld, "backups" | "clock" | "recordsFolder">;

/** Only a note depends on the vaults, so it is not worth a long wait. */
const timeoutMs = 10_000;

/** What `advise` says about rehearsals. */
async function rehearsalAdvice(connection: Connection, world: Needed): Promise<Advice[]> {
  const [last, hasTestedBackup] = await Promise.all([
    lastRehearsals(connection, () => world.recordsFolder()),
    canRehearse(connection) && within(timeoutMs, findsTestedBackup(world), false),
  ]);
  return adviseOnRehearsals(connection, { ...last, hasTestedBackup, now: world.clock.now() });
}

/** Never rejects: vaults that cannot be read have advice of their own. */
async function findsTestedBackup(world: Needed): Promise<boolean> {
  const { backupState } = await import("../backup/backup-state.ts");
  const state = await backupState(world, { recent: true }).catch(() => undefined);
  return state?.proven !== undefined;
}

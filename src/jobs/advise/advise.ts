import { specBehind } from "../../cluster-file/connection.js";
import { mostSevereFirst, type Advice } from "../../engine/diagnosis/advice/advise.js";
import { platformKeeps } from "../../platforms/of-cluster.js";
import { adviceOf, adviceOfConnection } from "./collect-advice.js";
import type { IdleHealing } from "../../engine/diagnosis/advice/idle-healing.js";
import { adviceOnHealing, idleHealing } from "../status/idle-healing.js";
import { rehearsalAdvice } from "./rehearsal-advice.js";
import { storageAdvice } from "./storage-advice.js";
import { connectedWorld } from "../../world/connected.js";
import type { Context } from "../connect/context.js";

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

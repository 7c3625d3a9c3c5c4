/** The outside things of one cluster, whether it has a cluster file or only endpoints. */
import { openLedger } from "../../adapters/records/folder-ledger.ts";
import type { Ledger } from "../../adapters/records/ledger.ts";
import { byHand, quorate } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { specBehind, type Connection } from "../../cluster-file/connection.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import { connectedWorld } from "../../world/connected.ts";
import type { ConnectedWorld, World } from "../../world/world.ts";
import type { Context } from "../connect/context.ts";
import { withMembersFound } from "../connect/workload/of-file.ts";
import { connectionContext, worldContext } from "../connect/world-context.ts";

export interface OpenCluster {
  /** With the members that were found, where a file names pods or containers. */
  readonly connection: Connection;
  readonly world: ConnectedWorld;
  /** Absent without a cluster file. */
  readonly hosts?: { readonly spec: Spec; readonly world: World } | undefined;
  /** The operator's records. @throws QuorateError E_NOT_SERVING while the ID by which they are found is unknown */
  ledger(): Promise<Ledger>;
  close(): Promise<void>;
}

export interface Openers {
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Opens one world for observing, which stays open, and one for each run. Pass the options on to `openWorld`. */
  readonly open: (
    spec: Spec,
    options: { readonly observing: boolean; readonly behindFence?: boolean; readonly readsQuota?: boolean },
  ) => Promise<World>;
  /** The same for a cluster that has only endpoints: `openConnection`. Without it, such a cluster is not observed. */
  readonly connect?: ((connection: Connection) => Promise<ConnectedWorld & Pick<World, "close">>) | undefined;
}

export async function openCluster(
  { open, connect, env }: Openers,
  given: Connection,
  how: { readonly observing: boolean; readonly readsQuota?: boolean },
): Promise<OpenCluster> {
  const connection = await withMembersFound(given, { env });
  const spec = specBehind(connection);
  if (spec !== undefined) {
    const world = await open(spec, how);
    return {
      connection,
      world: connectedWorld(spec, world),
      hosts: { spec, world },
      ledger: async () => world.ledger,
      close: () => world.close(),
    };
  }
  if (connect === undefined)
    throw new QuorateError("E_USAGE", `${connection.name} has only endpoints, and the monitor has no \`connect\``, {
      ...adviceFor(connection, byHand`observe it with ${quorate("serve")}`),
    });
  const world = await connect(connection);
  return { connection, world, ledger: async () => openLedger(await world.recordsFolder()), close: () => world.close() };
}

/** For a job of the library. Without hosts, a job that needs them throws E_NEEDS_HOSTS. */
export const contextIn = (
  { connection, world, hosts }: OpenCluster,
  run: { readonly command: string; readonly text?: string },
): Context =>
  hosts === undefined ? connectionContext(connection, world, run) : worldContext(hosts.spec, hosts.world, run);

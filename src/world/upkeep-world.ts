/** The two worlds in which a plan is applied: with the hosts of a cluster file, or with endpoints alone. */
import type { LockHolder } from "../adapters/host/host.ts";
import type { Ledger } from "../adapters/records/ledger.ts";
import type { Connection } from "../cluster-file/connection.ts";
import type { Spec } from "../cluster-file/spec.ts";
import type { ConnectionWorld, World } from "./world.ts";

/** What plans need whose steps only send requests to etcd. */
export interface UpkeepWorld
  extends Pick<ConnectionWorld, "cluster" | "authority" | "clock">, Pick<World, "keyWriter"> {
  ledger: Pick<Ledger, "append" | "saveSnapshot" | "sealSnapshots">;
  /**
   * Exclude the other runs that use the same folder for records, until the release or the end of this process.
   * @returns the release
   * @throws QuorateError E_LOCKED
   */
  lockRecords(holder: LockHolder): Promise<() => Promise<void>>;
}

export type RunWorld = World | UpkeepWorld;

/** A cluster, and the world in which it is reached. */
export interface Site<C extends Connection = Connection, W extends RunWorld = RunWorld> {
  readonly spec: C;
  readonly world: W;
}

export type HostSite = Site<Spec, World>;

export const isUpkeepWorld = (world: RunWorld): world is UpkeepWorld => "lockRecords" in world;

/** A whole world is opened only for a `Spec`. */
export const hasHosts = <S extends Site>(site: S): site is S & HostSite => !isUpkeepWorld(site.world);

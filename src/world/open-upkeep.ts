/** Adds the journal and the lock in the folder for records to the world of a connection. */
import { openLedger } from "../adapters/records/folder-ledger.js";
import { lockFolder } from "../adapters/records/folder-lock.js";
import { steadyCluster } from "./steady-cluster.js";
import type { UpkeepWorld } from "./upkeep-world.js";
import type { ConnectedWorld } from "./world.js";

/** For one job. Nothing is written before a plan is applied. */
export function openUpkeep(world: ConnectedWorld): UpkeepWorld {
  return {
    cluster: steadyCluster(world.cluster),
    authority: world.authority,
    clock: world.clock,
    ledger: { append: async (run, lines) => openLedger(await world.recordsFolder()).append(run, lines) },
    lockRecords: async (holder) => lockFolder(await world.recordsFolder(), holder),
  };
}

/**
 * Adds the journal and the lock in the folder for records to the world of a connection. Without hosts, the lock is a
 * socket for this machine, and a lease for the others.
 */
import { openLedger } from "../adapters/records/folder-ledger.ts";
import { lockFolder } from "../adapters/records/folder-lock.ts";
import { invariant } from "../base/errors/errors.ts";
import { steadyCluster } from "./steady-cluster.ts";
import type { UpkeepWorld } from "./upkeep-world.ts";
import type { ConnectedWorld } from "./world.ts";

/** For one job. Nothing is written before a plan is applied. */
export function openUpkeep(world: ConnectedWorld): UpkeepWorld {
  return {
    cluster: steadyCluster(world.cluster),
    authority: world.authority,
    clock: world.clock,
    ledger: {
      append: async (run, lines) => openLedger(await world.recordsFolder()).append(run, lines),
      saveSnapshot: async (label, stream) =>
        openLedger(await world.recordsFolder(), world.sealer).saveSnapshot(label, stream),
      sealSnapshots: async () => openLedger(await world.recordsFolder(), world.sealer).sealSnapshots(),
    },
    lockRecords: async (holder) => lockFolder(await world.recordsFolder(), holder),
  };
}

/** Save a snapshot in the folder for records. @returns its path @throws as `Ledger.saveSnapshot` */
export async function saveInRecords(
  world: Pick<ConnectedWorld, "recordsFolder" | "sealer">,
  label: string,
  stream: AsyncIterable<Uint8Array>,
): Promise<string> {
  await openLedger(await world.recordsFolder(), world.sealer).saveSnapshot(label, stream);
  return lastSaved(world, label);
}

/** @returns the path of the newest snapshot that was saved under this label */
export async function lastSaved(world: Pick<ConnectedWorld, "recordsFolder">, label: string): Promise<string> {
  const ledger = openLedger(await world.recordsFolder());
  const saved = (await ledger.snapshots()).findLast((one) => one.label === label);
  invariant(saved !== undefined, "a snapshot that was saved is listed");
  return saved.path;
}

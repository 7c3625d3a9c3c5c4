/** The vaults may know of revisions that no survivor has. */
import { readChain } from "../../data/archive/chain.ts";
import { readCatalogue } from "../../data/backup/catalogue.ts";
import { asFailure } from "../../data/backup/failure.ts";
import { highest } from "../observe/observation.ts";
import { within } from "../../base/time/within.ts";
import type { World } from "../../world/world.ts";

/** A vault that hangs must not hold back a recovery for long. */
const timeoutMs = 20_000;

/** @returns the last revision of the newest backups of this cluster and of their archives; 0n when there is none */
export async function savedRevision(world: World, clusterId: string): Promise<bigint | "unknown"> {
  const found = await within(timeoutMs, read(world, clusterId).catch(asFailure), undefined);
  return typeof found === "bigint" ? found : "unknown";
}

async function read(world: World, clusterId: string): Promise<bigint | undefined> {
  const { backups, unreachable } = await readCatalogue(await world.backups());
  // A cluster that was destroyed and created again has the same ID.
  const since = (await world.ledger.formed())?.at ?? "";
  const own = backups.filter(({ manifest }) => manifest.clusterId === clusterId && manifest.takenAt >= since);
  if (own.length === 0 && unreachable.length > 0) return undefined;
  // The archive may still follow the backup before the newest.
  const chains = await Promise.all(own.slice(0, 2).map((backup) => readChain(backup)));
  return highest(chains.map(({ end }) => end));
}

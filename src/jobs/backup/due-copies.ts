/** The copies that a schedule makes, so that each location has the backups that it is to keep. */
import type { Copied } from "../../data/backup/copied.ts";
import type { VaultProblem } from "../../data/backup/failure.ts";
import type { Transfer } from "../../data/backup/fetch.ts";
import { readState } from "../../data/backup/read-state.ts";
import type { Store } from "../../data/backup/store.ts";
import type { Needs, Round } from "./options.ts";

/** Only the copies that the schedule asks for now. */
export async function copyRound(world: Pick<Needs, "backups" | "clock">, transfer: Transfer): Promise<Round> {
  const store = await world.backups();
  const { catalogue, state } = await readState(store, world.clock, { recent: true });
  return (await fill(store, catalogue.unreachable, state.lacking ?? [], transfer)) ?? { problems: [] };
}

/** @param leftOut these locations are neither read nor written @param urls of those to fill */
export async function fill(
  store: Store,
  leftOut: readonly VaultProblem[],
  urls: readonly string[],
  transfer: Transfer,
): Promise<Copied | undefined> {
  const vaults = store.vaults.filter(({ url }) => !leftOut.some(({ vault }) => vault === url));
  const targets = vaults.filter(({ url }) => urls.includes(url));
  if (vaults.length < 2 || targets.length === 0) return undefined;
  return (await import("./copy-backups.ts")).fillLocations({ ...store, vaults }, targets, transfer);
}

/** The options and the result of one round of `backup`, and the copies that a round makes. */
import type { Copied } from "../../data/backup/copied.js";
import type { VaultProblem } from "../../data/backup/failure.js";
import type { Transfer } from "../../data/backup/fetch.js";
import { readState } from "../../data/backup/read-state.js";
import type { Store } from "../../data/backup/store.js";
import type { Pruned } from "./prune-backups.js";
import { takeBackup, type Taken, type TakeOptions } from "./take-backup.js";
import type { Verified } from "./verify-backup.js";

export interface Round {
  readonly taken?: Taken;
  readonly verified?: Verified | undefined;
  /** What a schedule has copied to locations that lacked it. */
  readonly copied?: Copied["copied"] | undefined;
  readonly pruned?: Pruned | undefined;
  /** Everything that went wrong in single vaults. */
  readonly problems: readonly VaultProblem[];
}

export interface RoundOptions extends Omit<TakeOptions, "makeRoom"> {
  /** Do only what the schedule asks for now, which may be nothing, a proof, or copies. */
  readonly ifDue?: boolean | undefined;
  /** After the backup, give each location the older ones that its `keep` retains. Default: as `ifDue`. */
  readonly fill?: boolean | undefined;
  /** Gets what was removed or copied although no backup could be taken. It is called before the failure is thrown. */
  readonly onFailure?: ((done: Round) => void) | undefined;
}

export type Needs = Parameters<typeof takeBackup>[1];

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
  return (await import("./copy-backups.js")).fillLocations({ ...store, vaults }, targets, transfer);
}

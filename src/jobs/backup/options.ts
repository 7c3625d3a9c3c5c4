/** The options and the result of `backup`. */
import type { Copied } from "../../data/backup/copied.ts";
import type { VaultProblem } from "../../data/backup/failure.ts";
import type { Pinged } from "./ping.ts";
import type { Pruned } from "./prune-backups.ts";
import type { takeBackup, Taken, TakeOptions } from "./take-backup.ts";
import type { Verified } from "./verify-backup.ts";

export interface Round {
  readonly taken?: Taken;
  readonly verified?: Verified | undefined;
  /** What a schedule has copied to locations that lacked it. */
  readonly copied?: Copied["copied"] | undefined;
  readonly pruned?: Pruned | undefined;
  /** Present after a scheduled run with `backup.ping`. */
  readonly ping?: Pinged | undefined;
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

/** What `quorate backup` does, by hand or from a timer: backup, proof, copies and retention. */
import type { Vault } from "../../adapters/vault/vault.js";
import { hasRetention } from "../../cluster-file/backup-spec.js";
import { isAfterBreak } from "../../data/backup/backup.js";
import { chooseBackup } from "../../data/backup/choose.js";
import type { Copied } from "../../data/backup/copied.js";
import { problemIn, type VaultProblem } from "../../data/backup/failure.js";
import type { Transfer } from "../../data/backup/fetch.js";
import { readState } from "../../data/backup/read-state.js";
import type { Decision } from "../../data/backup/retention.js";
import { scheduleOf, type Schedule } from "../../data/backup/schedule.js";
import { breakProblems } from "../../data/backup/state.js";
import type { Connection } from "../../cluster-file/connection.js";
import { QuorateError } from "../../base/errors/errors.js";
import type { Store } from "../../data/backup/store.js";
import { inBackupTurn } from "./backup-turn.js";
import type { Pruned } from "./prune-backups.js";
import { takeBackup, type Taken, type TakeOptions } from "./take-backup.js";
import { verifyBackup, type Verified } from "./verify-backup.js";
import { howToWriteFile } from "../../cluster-file/file-advice.js";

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

type Needs = Parameters<typeof takeBackup>[1];

/**
 * Retention runs only with a backup, and not with one that does not continue the last.
 * @throws like `takeBackup`; QuorateError E_USAGE for `ifDue` without a schedule, or with `pin`
 */
export async function backupRound(connection: Connection, world: Needs, options: RoundOptions = {}): Promise<Round> {
  if (options.ifDue !== true) return takeAndTidy(connection, world, { allowLone: true, ...options });
  if (options.pin !== undefined)
    throw new QuorateError("E_USAGE", "--if-due may take no backup, so there may be none to pin", {
      next: "leave out --if-due",
    });
  const store = await world.backups();
  const schedule = demandSchedule(connection);
  return inBackupTurn(store, options.signal, () => dueRound(connection, world, schedule, options));
}

async function dueRound(
  connection: Connection,
  world: Needs,
  schedule: Schedule,
  options: RoundOptions,
): Promise<Round> {
  const store = await world.backups();
  const scheduled = { ...options, scheduled: true, fill: options.fill ?? true };
  // Without the cluster's ID, it is unknown which backups count. Taking one reports why.
  if (store.connected?.failure !== undefined) return takeAndTidy(connection, world, scheduled);
  const { catalogue, state } = await readState(store, world.clock, { recent: true });
  const { due, latest, problems, backups, lacking = [] } = state;
  async function withCopies(round: Round): Promise<Round> {
    const filled = await fill(store, catalogue.unreachable, lacking, options);
    return filled ? { ...round, copied: filled.copied, problems: [...round.problems, ...filled.problems] } : round;
  }
  if (due === undefined || (due === "proof" && options.verify === false)) return withCopies({ problems });
  if (due === "proof") {
    const verified = await verifyBackup(world, chooseBackup(catalogue, latest?.name), options);
    // Without an identity, this machine can prove only a backup that it has just taken.
    if (!verified.problems.some(({ code }) => code === "E_BACKUP_KEY"))
      return withCopies({ verified, problems: [...catalogue.unreachable, ...verified.problems] });
  }
  // A stale copy leaves the backup due, and a timer asks every few minutes.
  const allowLone = !backups.some(
    ({ stale, takenAt }) => stale !== undefined && world.clock.now() < schedule.nextAfter(Date.parse(takenAt)),
  );
  return takeAndTidy(connection, world, { allowLone, ...scheduled });
}

/** Copies come before retention, which may remove from one location what another is to keep. */
async function takeAndTidy(connection: Connection, world: Needs, options: RoundOptions): Promise<Round> {
  const store = await world.backups();
  const retention = hasRetention(store.settings) ? await import("./prune-backups.js") : undefined;
  const removedAhead: Decision[] = [];
  async function makeRoom(vaults: readonly Vault[]): Promise<void> {
    removedAhead.push(...((await retention?.pruneAhead(store, vaults)) ?? []));
  }
  const taken = await takeBackup(connection, world, { ...options, makeRoom }).catch(async (error: unknown) => {
    // While the cluster is down, its last backup matters most.
    const copies = options.fill === true && store.vaults.length > 1 && options.signal?.aborted !== true;
    const done = copies
      ? await copyRound(world, options).catch((failure: unknown) => ({
          problems: store.vaults.map((vault) => problemIn(vault, failure)),
        }))
      : undefined;
    options.onFailure?.({ problems: [], ...done, pruned: { decisions: removedAhead, problems: [] } });
    throw error;
  });
  const { verified, failed } = taken;
  const everywhere = options.fill === true ? store.vaults.map(({ url }) => url) : [];
  const filled = await fill(store, failed, everywhere, options);
  const broken = isAfterBreak(taken.backup) ? breakProblems(taken.backup) : [];
  const after = broken.length === 0 ? await retention?.pruneBackups(world) : undefined;
  const pruned = after && { ...after, decisions: [...after.decisions, ...removedAhead] };
  const later =
    pruned?.problems.filter(({ vault }) => !failed.some((one) => one.vault === vault)) ?? taken.breaks ?? [];
  const problems = [...broken, ...failed, ...(verified?.problems ?? []), ...(filled?.problems ?? []), ...later];
  return { taken, verified, ...(filled && { copied: filled.copied }), pruned, problems };
}

/** Only the copies that the schedule asks for now. */
export async function copyRound(world: Pick<Needs, "backups" | "clock">, transfer: Transfer): Promise<Round> {
  const store = await world.backups();
  const { catalogue, state } = await readState(store, world.clock, { recent: true });
  return (await fill(store, catalogue.unreachable, state.lacking ?? [], transfer)) ?? { problems: [] };
}

/** @param leftOut these locations are neither read nor written @param urls of those to fill */
async function fill(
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

/** @throws QuorateError E_USAGE when no file has a schedule */
export function demandSchedule(connection: Connection): Schedule {
  const { backup, file } = connection;
  const schedule = scheduleOf(backup);
  if (schedule !== undefined) return schedule;
  if (file === undefined)
    throw new QuorateError("E_USAGE", "without a file, nothing says how often a backup is due", {
      next: `to back up now, leave out --if-due. A schedule needs a file: ${howToWriteFile(connection)}, add \`backup: { every: 1h, to: [LOCATION] }\` to it, and use that file in place of these flags`,
    });
  throw new QuorateError("E_USAGE", "the cluster file does not say how often a backup is due", {
    where: file,
    next: "add `backup: { every: 1h }` to it",
  });
}

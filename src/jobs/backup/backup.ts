/**
 * `quorate backup`, by hand or from a timer: retention makes room, the backup is stored and restore-tested, copies are
 * made, and retention runs again. A scheduled run ends with the ping.
 */
import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import { recordProject } from "../../adapters/records/project-records.ts";
import { isExposed, savedIn, snapshotsFolder } from "../../adapters/records/saved-snapshots.ts";
import type { Vault } from "../../adapters/vault/vault.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { hasRetention } from "../../cluster-file/backup-spec.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import { isAfterBreak, isStale } from "../../data/backup/backup.ts";
import { asFailure, problemIn } from "../../data/backup/failure.ts";
import type { Transfer } from "../../data/backup/fetch.ts";
import type { Decision } from "../../data/backup/retention.ts";
import { demandSchedule } from "../../data/backup/schedule.ts";
import { signingKeyPath } from "../../data/backup/signing-key.ts";
import { breakProblems, isScheduleMet } from "../../data/backup/state.ts";
import type { ConnectedWorld } from "../../world/world.ts";
import type { Context } from "../connect/context.ts";
import { inTransfer, type JobOptions } from "../run/job.ts";
import { backupState } from "./backup-state.ts";
import { inBackupTurn } from "./backup-turn.ts";
import { doAllButBackup } from "./due.ts";
import { copyRound, fill } from "./due-copies.ts";
import type { Needs, Round, RoundOptions } from "./options.ts";
import { sendPing, type Pinged } from "./ping.ts";
import { explainByHosts, sharedForBackup, type SharedForBackup } from "./shared-for-backup.ts";
import { takeBackup } from "./take-backup.ts";

export interface BackupOptions
  extends JobOptions, Omit<RoundOptions, keyof Transfer | "allowLone" | "onFailure" | "readShared"> {}

/** Store a backup in every vault, prove it, and prune. */
export const backup = (context: Context, options: BackupOptions = {}): Promise<Round> =>
  context.inConnection(async (connection, world) => {
    const reportKey = await watchSigningKey(world, (path) => options.onEvent?.({ type: "signing-key-created", path }));
    const onFailure = (done: Round): void => void options.onEvent?.({ type: "backup-failed", done });
    const readShared = (): Promise<SharedForBackup> => sharedForBackup(context, connection);
    try {
      const round = await inTransfer(options, (transfer) =>
        backupRound(connection, world, { ...options, ...transfer, onFailure, readShared }),
      );
      const project = connection.workload?.project;
      if (project !== undefined && round.taken !== undefined && !isStale(round.taken.backup))
        await recordProject(await world.recordsFolder(), project);
      if (world.sealer !== undefined)
        for (const path of await pruneSnapshots(world))
          context.options.warn?.(`removed ${path}: it was not encrypted, and a later backup is restore-tested`);
      const ping = connection.backup?.ping;
      if (options.ifDue !== true || ping === undefined) return round;
      const isGood = await hasMetSchedule(world, round);
      return { ...round, ping: isGood ? await sendPing(ping, context.options.env) : noGoodBackup };
    } catch (error) {
      throw await explainByHosts(error, context, connection);
    } finally {
      reportKey();
    }
  });

const noGoodBackup: Pinged = { sent: false, why: "there is no current, good backup in every location" };

/** The locations are read again, since only they show what the round has left. */
async function hasMetSchedule(world: Needs, { taken, problems }: Round): Promise<boolean> {
  if (problems.length > 0 || (taken !== undefined && isStale(taken.backup))) return false;
  return isScheduleMet(await backupState(world, { recent: true }));
}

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
  return inBackupTurn(store, options.signal, async () => {
    const due = await doAllButBackup(world, schedule, options);
    return "round" in due ? due.round : takeAndTidy(connection, world, due.backup);
  });
}

/** Copies come before retention, which may remove from one location what another is to keep. */
export async function takeAndTidy(connection: Connection, world: Needs, options: RoundOptions): Promise<Round> {
  const store = await world.backups();
  const retention = hasRetention(store.settings) ? await import("./prune-backups.ts") : undefined;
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

/** @returns calls `report` if the key has been made since. The backup itself reports a cluster that does not answer */
export async function watchSigningKey(world: ConnectedWorld, report: (path: string) => void): Promise<() => void> {
  const path = await world.recordsFolder().then(signingKeyPath, () => undefined);
  const wasAbsent = path !== undefined && !existsSync(path);
  return () => void (wasAbsent && existsSync(path) && report(path));
}

/** A mistake in a repair is noticed within this time, as a rule. */
const keptMs = 24 * 3_600_000;

/**
 * Removes the snapshots in the records that could not be encrypted, once a backup has made up for them.
 * @returns the paths of those that were a day old, and older than a restore-tested backup
 */
async function pruneSnapshots(world: Pick<ConnectedWorld, "recordsFolder" | "backups" | "clock">): Promise<string[]> {
  // Without an answer of the cluster, its records may be unknown. The backup reports that.
  const records = await world.recordsFolder().catch(asFailure);
  const saved = typeof records === "string" ? await savedIn(snapshotsFolder(records)) : [];
  const old = saved.filter((one) => isExposed(one) && world.clock.now() - one.at > keptMs);
  if (old.length === 0) return [];
  const { proven } = await backupState(world, { recent: true });
  if (proven?.provenAt === undefined) return [];
  const paths = old.filter(({ at }) => at < Date.parse(proven.takenAt)).map(({ path }) => path);
  for (const path of paths) await rm(path, { force: true });
  return paths;
}

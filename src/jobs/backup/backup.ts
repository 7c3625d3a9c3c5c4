import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import { recordProject } from "../../adapters/records/project-records.js";
import { isExposed, savedIn, snapshotsFolder } from "../../adapters/records/saved-snapshots.js";
import { isStale } from "../../data/backup/backup.js";
import { asFailure } from "../../data/backup/failure.js";
import { signingKeyPath } from "../../data/backup/signing-key.js";
import type { ConnectedWorld } from "../../world/world.js";
import type { Context } from "../connect/context.js";
import { inTransfer, type JobOptions } from "../run/job.js";
import { backupRound, type Round } from "./round.js";
import { backupState } from "./backup-state.js";

export interface BackupOptions extends JobOptions {
  /** Do only what the schedule asks for now, which may be nothing, a proof, or copies. */
  readonly ifDue?: boolean | undefined;
  /** Whether to prove the backup. Default: as the cluster file says. */
  readonly verify?: boolean | undefined;
  /** When no member is known to have the cluster's data, copy one anyway. */
  readonly allowStale?: boolean | undefined;
  /** Let the backup count, although the cluster's data does not continue the last backup. */
  readonly acceptBreak?: boolean | undefined;
  /** Pin the backup under this label, which then names it. */
  readonly pin?: string | undefined;
  /** The schedule has asked for this backup, so it is a regular one and no extra one. `ifDue` implies this. */
  readonly scheduled?: boolean | undefined;
  /** After the backup, give each location the older ones that its `keep` retains. Default: as `ifDue`. */
  readonly fill?: boolean | undefined;
}

/** Store a backup in every vault, prove it, and prune. */
export const backup = (context: Context, options: BackupOptions = {}): Promise<Round> =>
  context.inConnection(async (connection, world) => {
    const { ifDue, verify, allowStale, acceptBreak, pin, scheduled, fill } = options;
    const reportKey = await watchSigningKey(world, (path) => options.onEvent?.({ type: "signing-key-created", path }));
    const onFailure = (done: Round): void => void options.onEvent?.({ type: "backup-failed", done });
    try {
      const round = await inTransfer(options, (transfer) =>
        backupRound(connection, world, {
          ...transfer,
          ifDue,
          verify,
          allowStale,
          acceptBreak,
          pin,
          scheduled,
          fill,
          onFailure,
        }),
      );
      const project = connection.workload?.project;
      if (project !== undefined && round.taken !== undefined && !isStale(round.taken.backup))
        await recordProject(await world.recordsFolder(), project);
      if (world.sealer !== undefined)
        for (const path of await pruneSnapshots(world))
          context.options.warn?.(`removed ${path}: it was not encrypted, and a later backup is restore-tested`);
      return round;
    } finally {
      reportKey();
    }
  });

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

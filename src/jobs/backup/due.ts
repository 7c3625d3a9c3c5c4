/** What a schedule asks for now: a backup, a test restore, copies, or nothing. */
import { chooseBackup } from "../../data/backup/choose.ts";
import { readState } from "../../data/backup/read-state.ts";
import type { Schedule } from "../../data/backup/schedule.ts";
import { fill } from "./due-copies.ts";
import type { Needs, Round, RoundOptions } from "./options.ts";
import { verifyBackup } from "./verify-backup.ts";

/** Either the round is over, or a backup with these options is to be taken. */
export type Due = { readonly round: Round } | { readonly backup: RoundOptions };

/** Does what is due, unless that is a new backup. */
export async function doAllButBackup(world: Needs, schedule: Schedule, options: RoundOptions): Promise<Due> {
  const store = await world.backups();
  const scheduled = { ...options, scheduled: true, fill: options.fill ?? true };
  // Without the cluster's ID, it is unknown which backups count. Taking one reports why.
  if (store.connected?.failure !== undefined) return { backup: scheduled };
  const { catalogue, state } = await readState(store, world.clock, { recent: true });
  const { due, latest, problems, backups, lacking = [] } = state;
  async function withCopies(round: Round): Promise<Due> {
    const filled = await fill(store, catalogue.unreachable, lacking, options);
    if (filled === undefined) return { round };
    return { round: { ...round, copied: filled.copied, problems: [...round.problems, ...filled.problems] } };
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
  return { backup: { allowLone, ...scheduled } };
}

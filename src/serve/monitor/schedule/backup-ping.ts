/**
 * Sends `backup.ping` after each reading of the backup locations that shows a current, good backup. A backup by a timer
 * or by hand takes the place of a scheduled one, so the end of a job alone would not do.
 */
import { sendPing } from "../../../jobs/backup/ping.ts";
import type { VaultsState } from "../observe/backups.ts";
import type { Job } from "../state.ts";
import type { Watched } from "../watched.ts";
import { schedulesOf } from "./due.ts";

const backupJobs: readonly Job[] = ["backup", "proof", "copy"];

/** Whether one of them runs, or the last one has failed. A copy makes up for a backup that has missed a location. */
function hasOpenJob(watched: Watched): boolean {
  const schedules = schedulesOf(watched).filter(({ job }) => backupJobs.includes(job));
  const ended = schedules.flatMap(({ last }) => last ?? []).sort((a, b) => b.at - a.at);
  return schedules.some(({ running }) => running) || ended[0]?.ok === false;
}

export function backupPingTurn(): (watched: Watched) => Promise<void> {
  let reported: VaultsState | undefined;
  let whyNot: string | undefined;
  return async (watched) => {
    const ping = watched.loaded?.connection.backup?.ping;
    const reading = watched.backups.fresh;
    if (ping === undefined || watched.duty?.role !== "active") return;
    if (reading === reported || reading?.isScheduleMet !== true || hasOpenJob(watched)) return;
    reported = reading;
    const { why } = await sendPing(ping, watched.shared.env);
    if (why === whyNot) return;
    whyNot = why;
    if (why === undefined) watched.log("info", "the ping of the backups works again");
    else watched.log("warn", `the ping of the backups was not sent: ${why}`);
  };
}

/**
 * A CronJob starts its last run since `status.lastScheduleTime` at once. That run may have taken place between the backup
 * and the deletion, and nothing in etcd tells any more.
 */
import { textAt } from "../json.ts";
import { giveUp, isRestored, leaveOut, type Item } from "./item.ts";
import { controllerOf, endOfJob } from "./unwanted.ts";

/** Keeps the restored CronJobs from repeating a run. @param now milliseconds since the epoch */
export function fitCronJobs(items: readonly Item[], now: number): void {
  for (const item of items.filter(isRestored)) {
    if (item.resource === "cronjobs") skipMissedRuns(item, now);
    else if (isUnfinishedRun(item)) leaveOut(item, "this run of a CronJob may have finished; --catch-up repeats it");
  }
}

const isUnfinishedRun = (item: Item): boolean =>
  item.resource === "jobs" && textAt(controllerOf(item), "kind") === "CronJob" && endOfJob(item) === undefined;

function skipMissedRuns(cronJob: Item, now: number): void {
  if (cronJob.json === undefined) {
    giveUp(
      cronJob,
      "it is encrypted, so it cannot be kept from repeating its last run",
      "to allow that, add --catch-up",
    );
    return;
  }
  cronJob.edits.push({ path: ["status", "lastScheduleTime"], value: `${new Date(now).toISOString().slice(0, 19)}Z` });
  cronJob.notes.push("waits for its next time; --catch-up starts the last run since the backup");
}

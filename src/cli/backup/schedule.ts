/** `quorate backup schedule`. The timer only asks whether something is due, so missed and failed runs are caught up. */
import { demandSchedule, periodic } from "../../data/backup/schedule.ts";
import { runJobVerb, type JobOptions } from "../install-job.ts";
import type { Session } from "../session.ts";
import { keyArguments, type VaultOptions } from "../vault-options.ts";
import { scheduledFile } from "./scheduled-file.ts";

export async function run(
  session: Session,
  _args: readonly string[],
  options: JobOptions & VaultOptions,
): Promise<number> {
  const { connection, file, records } = await scheduledFile(session, options);
  const { tick } = options.show === true || options.remove === true ? periodic(Infinity) : demandSchedule(connection);
  const job = {
    name: `quorate-backup-${connection.name}`,
    description: `Backups of the etcd cluster ${connection.name}`,
    file,
    records,
    ...tick,
    args: ["backup", "--if-due", "--file", file, ...keyArguments(session, options)],
  };
  return runJobVerb(session, job, options);
}

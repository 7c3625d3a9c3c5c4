/** The pause for maintenance. It is in the cluster's records, so it needs no running `quorate serve`. */
import { recordsOf, writePause } from "../../../adapters/records/healing.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { byHand, joined } from "../../../base/errors/advice.ts";
import { specBehind, type Connection } from "../../../cluster-file/connection.ts";
import type { Context } from "../../../jobs/connect/context.ts";
import { withSharedRecords } from "../../../jobs/state/share.ts";
import type { HealingPause } from "../state.ts";
import { howToWriteFile } from "../../../cluster-file/file-advice.ts";

/**
 * It holds on this machine at once, and on the others once they have read the hosts.
 * @param pause undefined resumes
 * @returns the directory of the records
 * @throws QuorateError E_USAGE when no file describes the cluster
 */
export async function setPause(
  context: Context,
  connection: Connection,
  pause: HealingPause | undefined,
): Promise<string> {
  const records = recordsOf(connection);
  if (records === undefined)
    throw new QuorateError("E_USAGE", "only a cluster with a file can heal itself, so there is nothing to pause", {
      remedies: [
        byHand`if you want self-healing, it needs a file`,
        joined(": ", howToWriteFile(connection)),
        joined(", and ", byHand`add \`heal\` to that file`),
      ],
    });
  await writePause(records, pause);
  // Written again, since the hosts may have an earlier pause that this machine did not know.
  if (specBehind(connection) !== undefined) await withSharedRecords(context, {}, () => writePause(records, pause));
  return records;
}

/** @param forMs undefined: until it is resumed */
export const pauseFrom = (at: number, by: string, forMs: number | undefined): HealingPause => ({
  by,
  at,
  until: forMs === undefined ? undefined : at + forMs,
});

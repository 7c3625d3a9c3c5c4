/** The last rehearsals of a cluster, for the reports that show them beside other things. */
import { recordsOf } from "../../adapters/records/healing.ts";
import type { LastRehearsals } from "../../adapters/records/rehearsal.ts";
import { readRehearsals } from "../../adapters/records/rehearsals.ts";
import type { Connection } from "../../cluster-file/connection.ts";

/**
 * Never rejects: a damaged record must not hide the backups.
 * @param askForRecords called only for a member of this machine, whose records are found by the cluster's ID
 */
export async function lastRehearsals(
  connection: Connection,
  askForRecords: () => Promise<string>,
): Promise<LastRehearsals> {
  try {
    const records = recordsOf(connection) ?? (connection.here === undefined ? undefined : await askForRecords());
    return { rehearsals: records === undefined ? [] : readRehearsals(records) };
  } catch (error) {
    return { rehearsalsError: error instanceof Error ? error.message : String(error) };
  }
}

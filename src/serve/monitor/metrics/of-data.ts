/** Metrics about the safety of the data: hashes, backups, the archive, drills and rehearsals. */
import { drillVerdicts } from "../../../adapters/records/drill-report.ts";
import type { RehearsalState } from "../state.ts";
import { age, labelled, ofCluster, oneOf, seconds, whileFresh, type Metric, type Value } from "./metric.ts";

/** Without samples where no rehearsal can run, since none could replace an old result. */
const ofRehearsal = (name: string, help: string, read: (last: RehearsalState) => Value): Metric =>
  labelled(name, help, ({ rehearsals }) =>
    rehearsals?.canRun === true ? rehearsals.last?.map((last) => [{ repair: last.repair }, read(last)]) : [],
  );

export const dataMetrics = [
  ...whileFresh("hashes", [
    ofCluster("hashes_agree", "Whether all members have the same data.", ({ hashes }) =>
      hashes === undefined || hashes.verdict === "open" ? undefined : hashes.verdict === "equal",
    ),
  ]),
  ofCluster("backup_age_seconds", "Age of the newest backup.", ({ backups }, now) => age(backups?.latest?.at, now)),
  ofCluster("backup_size_bytes", "Size of the newest backup.", ({ backups }) => backups?.latest?.bytes),
  ofCluster("backup_proven", "Whether the newest backup has passed a test restore.", ({ backups }) =>
    backups?.latest === undefined ? undefined : backups.latest.proof === "proven",
  ),
  ofCluster(
    "restore_proof_timestamp_seconds",
    "When the newest restore-tested backup was last tested.",
    ({ backups }) => seconds(backups?.latestProven?.provenAt),
  ),
  ofCluster("restore_rto_seconds", "How long that restore took.", ({ backups }) =>
    seconds(backups?.latestProven?.rtoMs),
  ),
  ...whileFresh("backups", [
    ofCluster("backup_overdue", "Whether a backup is missing by the schedule.", ({ backups }) => backups?.overdue),
    ofCluster(
      "unreadable_vaults",
      "Backup locations that could not be read.",
      ({ backups }) => backups?.vaults.filter(({ error }) => error !== undefined).length,
    ),
  ]),
  ofCluster("archive_running", "Whether this process writes the archive.", ({ archive }) => archive?.running),
  ofCluster("archive_lag_revisions", "Revisions that are not archived yet.", ({ archive }) => archive?.lagRevisions),
  ofCluster("archive_lag_seconds", "Time by which the archive is behind.", ({ archive }) => seconds(archive?.lagMs)),
  labelled("drill_verdict", "1 for the verdict of the last drill.", ({ drills: [last] }) =>
    oneOf("verdict", drillVerdicts, last?.verdict),
  ),
  ofCluster("drill_timestamp_seconds", "When the last drill began.", ({ drills: [last] }) => seconds(last?.at)),
  ofRehearsal("rehearsal_would_work", "Whether the last rehearsal found no obstacle.", ({ wouldWork }) => wouldWork),
  ofRehearsal("rehearsal_timestamp_seconds", "When the last rehearsal ended.", ({ at }) => seconds(at)),
  ofRehearsal("rehearsal_outage_seconds", "The outage that it expects, if the repair would work.", ({ outageMs }) =>
    seconds(outageMs),
  ),
];

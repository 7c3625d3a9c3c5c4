/** Corruption, backups, the archive, drills and rehearsals. */
import { perCluster, when, type AlertRule } from "../rule.ts";

export const dataRules: readonly AlertRule[] = [
  {
    ...{ alert: "QuorateCorruptAlarm", severity: "critical", minutes: 1 },
    ...when(perCluster, 'quorate_alarms{kind="CORRUPT"}', "> 0", 1, 0),
    summary: "writes are rejected, since etcd has found that data differs",
    runbook: "Run `quorate hash-check`, and `quorate rebuild MEMBER` for the member that it names.",
  },
  {
    ...{ alert: "QuorateHashesDiffer", severity: "critical", minutes: 1 },
    ...when(perCluster, "quorate_hashes_agree", "== 0", 0, 1),
    summary: "members have different data at the same revision",
    runbook:
      "Clients may get wrong answers. Run `quorate hash-check`, and `quorate rebuild MEMBER` for the member that " +
      "it names.",
  },
  {
    ...{ alert: "QuorateBackupOverdue", severity: "critical", minutes: 15 },
    ...when(perCluster, "quorate_backup_overdue", "== 1", 1, 0),
    summary: "a backup is overdue",
    runbook: "Run `quorate backups`, and `quorate backup`, which takes one or reports why it cannot.",
  },
  {
    ...{ alert: "QuorateBackupUnproven", severity: "warning", minutes: 60 },
    ...when(perCluster, "quorate_backup_proven", "== 0", 0, 1),
    summary: "the newest backup has not passed a test restore",
    runbook: "Run `quorate backup verify`. If that fails, take a new one with `quorate backup`.",
  },
  {
    ...{ alert: "QuorateVaultUnreadable", severity: "warning", minutes: 30 },
    ...when(perCluster, "quorate_unreadable_vaults", "> 0", 1, 0),
    summary: "a backup location cannot be read",
    runbook: "Run `quorate backups` as the user of `quorate serve`; it names the backup location and the error.",
  },
  {
    ...{ alert: "QuorateArchiveBehind", severity: "warning", minutes: 5 },
    ...when(perCluster, "quorate_archive_lag_seconds", "> 300", 400, 200),
    summary: "the archive is more than 5 minutes behind",
    runbook:
      "A restore would lose the writes since then. Run `quorate backup` to save them, and read the log of " +
      "`quorate serve` for the cause.",
  },
  {
    ...{ alert: "QuorateArchiveStopped", severity: "warning", minutes: 15 },
    expr: `${perCluster("quorate_archive_running")} == 0`,
    fires: { quorate_archive_running: 0 },
    quiet: [{ 'quorate_archive_running{instance="other"}': 1 }],
    summary: "no quorate serve writes the archive",
    runbook:
      "Read the log of `quorate serve`. `quorate archive` writes the archive meanwhile, or reports why it cannot.",
  },
  {
    ...{ alert: "QuorateDrillViolated", severity: "warning", minutes: 1 },
    ...when(perCluster, 'quorate_drill_verdict{verdict="violated"}', "== 1", 1, 0),
    summary: "the cluster broke a guarantee in the last drill",
    runbook:
      "Run `quorate drills`, and `quorate drills RUN` for the findings. After a lost write or a stale read, run " +
      "`quorate hash-check`. The alert ends with the next `quorate drill` that is not violated.",
  },
  {
    alert: "QuorateRehearsalFailed",
    severity: "warning",
    minutes: 1,
    expr: "max by (cluster, repair) (quorate_rehearsal_would_work == 0)",
    fires: { quorate_rehearsal_would_work: 0 },
    quiet: [{ quorate_rehearsal_would_work: 1 }],
    summary: "the last rehearsal of <repair> found an obstacle",
    runbook:
      "The repair would not work if it were needed now. Run `quorate advise` as the user of `quorate serve`; it " +
      "names the obstacle, its remedy, and the command that repeats the rehearsal. The alert ends with the next " +
      "rehearsal of this repair that finds no obstacle.",
  },
];

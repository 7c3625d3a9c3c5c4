/**
 * The library: open a cluster file, and make one call for each job. docs/reference/library.md lists every value that is
 * exported here, and says which of their fields a program may rely on.
 *
 * @example
 * const cluster = await open("cluster.yaml");
 * await cluster.up({ onEvent, confirm });
 * await cluster.restore({ backup: "latest", signal });
 * await cluster.close();
 */

// A cluster, and the jobs that need none.
export { open, connect, type ConnectOptions } from "./jobs/open.ts";
export type { Cluster } from "./jobs/cluster.ts";
export { openSnapshot, type Snapshot, type SnapshotOptions } from "./jobs/open-snapshot.ts";
export { doctorWithoutCluster as doctor } from "./jobs/doctor/doctor.ts";
export { checkUpgradeOfFiles } from "./jobs/upgrade/check.ts";
export { certificatesOnHosts } from "./jobs/certs/on-hosts/list.ts";
export { renewCertificatesOnHosts } from "./jobs/certs/on-hosts/renew.ts";
export type { CertificateHostsOptions } from "./jobs/certs/on-hosts/named-hosts.ts";
export type { RenewOnHostsOptions } from "./jobs/certs/on-hosts/run.ts";

// Errors and secrets.
export { QuorateError, QuorateErrors, type ErrorCode } from "./base/errors/errors.ts";
export { ChangeError } from "./jobs/run/result.ts";
export { explain, type Explanation } from "./jobs/explain/explain.ts";
export { Secret } from "./adapters/pki/secret.ts";

// What the calls read: keys, Kubernetes' objects and journals.
export { keyDifferences, type KeyDifference } from "./data/keys/differences.ts";
export { exportKeys } from "./data/keys/export-keys.ts";
export { withExportedKeys } from "./data/keys/read-export.ts";
export type { KeyOrigin, KeySet } from "./data/keys/key-set.ts";
export type { HistoryEntry } from "./data/keys/history-entry.ts";
export { listObjects, type ListedObject } from "./data/kubernetes/list-objects.ts";
export { objectDifferences, type ObjectDifference } from "./data/kubernetes/object-differences.ts";
export { decodeObject, type DecodedObject } from "./data/kubernetes/decode/decode-object.ts";
export { maskSecret } from "./data/kubernetes/secrets.ts";
export type { ObjectChoice } from "./data/kubernetes/selection.ts";
export type { RestoredObject } from "./data/kubernetes/restore/restored-object.ts";
export { parseJournal } from "./engine/apply/journal.ts";
export type { Journals } from "./jobs/run/journals.ts";

// The phases of a change.
export { loadSpec } from "./cluster-file/load.ts";
export type { Spec, MemberSpec } from "./cluster-file/spec.ts";
export { openWorld, openClusterApi, type ConnectionApi } from "./world/open.ts";
export type { ClusterApi } from "./world/open-cluster-api.ts";
export type { OpenOptions } from "./world/open-options.ts";
export type { World } from "./world/world.ts";
export { connectionTo, type ConnectionRequest } from "./cluster-file/connection-to.ts";
export type { Connection, Login } from "./cluster-file/connection.ts";
export { comparedSurvey as survey, comparedPlan as plan, applyAndRecord as apply } from "./jobs/run/applied/phases.ts";
export type { PlanOptions, Survey } from "./jobs/run/survey/survey-values.ts";
export type { Plan, Stage, Goal, Problem } from "./engine/plan/plan.ts";
export type { Step } from "./engine/steps/kinds.ts";
export type { ApplyPlanOptions } from "./jobs/run/apply-plan.ts";
export type { Report } from "./engine/apply/apply.ts";
export type { RunEvent, Outcome } from "./engine/apply/events.ts";

// The jobs that are no calls of a cluster.
export { init, type InitRequest } from "./jobs/init/init.ts";
export { adoptMembers, type AdoptRequest } from "./jobs/adopt/adopt-members.ts";
export { exportRecords, type ExportOptions, type Exported } from "./jobs/state/export.ts";
export { importRecords, type ImportOptions, type Imported } from "./jobs/state/import.ts";
export { rebuildRecords, type Rebuilt } from "./jobs/state/rebuild.ts";
export { etcdctlEnvironment } from "./jobs/export/formats/etcdctl-environment.ts";
export { tutorialEnvironment } from "./jobs/export/formats/tutorial-environment.ts";
export { exportPrometheus, exportGrafana } from "./jobs/export/monitoring.ts";
export { installJob, jobState, removeJob, type JobState } from "./adapters/schedule/units.ts";
export type { Job } from "./adapters/schedule/unit-text.ts";
export { readConfigFile } from "./serve/web/config-file.ts";
export { resolveConfig, type ServeConfig } from "./serve/web/config.ts";
export { openMonitor } from "./serve/monitor/open-monitor.ts";
export type { Monitor, MonitorOptions } from "./serve/monitor/monitor.ts";
export { serve, type Serving } from "./serve/web/serve.ts";

// The options and results of the calls.
export type { CertificateRequest } from "./adapters/pki/write-requests.ts";
export type { DrillReport } from "./adapters/records/drill-report.ts";
export type { Rehearsal } from "./adapters/records/rehearsal.ts";
export type { ClientName } from "./cluster-file/clients/client-kind.ts";
export type { ArchiveEvent, ChainRow, Reached } from "./data/archive/events.ts";
export type { Moment } from "./data/archive/moment.ts";
export type { Replayed } from "./data/archive/snapshot-at.ts";
export type { Backup, Catalogue } from "./data/backup/backup.ts";
export type { Copied, CopiedBackup } from "./data/backup/copied.ts";
export type { BackupState } from "./data/backup/state.ts";
export type { StoreOptions } from "./data/backup/store.ts";
export type { Activity, NamedWrites, ObjectWriter, Writes } from "./data/keys/usage/activity.ts";
export type { Amounts, NamedAmounts, Usage, UsageChoice } from "./data/keys/usage/usage.ts";
export type { Deletion } from "./data/undo/deletion-report.ts";
export type { Advice } from "./engine/diagnosis/advice/advise.ts";
export type { Diagnosis as DoctorDiagnosis } from "./engine/diagnosis/diagnosis.ts";
export type { ClusterEvidence } from "./engine/diagnosis/evidence/cluster-evidence.ts";
export type { Finding } from "./engine/diagnosis/finding.ts";
export type { ConnectionHealth, UnseenMember } from "./engine/observe/endpoint-health.ts";
export type { HashComparison } from "./engine/observe/hashes.ts";
export type { Health, MemberHealth } from "./engine/observe/health.ts";
export type { Diagnosis } from "./engine/recovery/diagnosis.ts";
export type { RecoveryOptions } from "./engine/recovery/situation.ts";
export type { Survivor } from "./engine/recovery/survivor.ts";
export type { UpgradeCheck, UpgradeFinding } from "./engine/upgrade/check.ts";
export type { MergedArchive } from "./jobs/archive/merge.ts";
export type { ArchiveOptions } from "./jobs/archive/archive.ts";
export type { ArchiveStatus } from "./jobs/archive/status.ts";
export type { VerifyArchiveOptions } from "./jobs/archive/verify.ts";
export type { Round } from "./jobs/backup/options.ts";
export type { BackupOptions } from "./jobs/backup/backup.ts";
export type { Backups } from "./jobs/backup/backups.ts";
export type { ControlPlaneFiles, ControlPlaneFilesOptions } from "./jobs/backup/control-plane.ts";
export type { CopyBackupsOptions } from "./jobs/backup/copy.ts";
export type { Pinned } from "./jobs/backup/pin-backup.ts";
export type { PinOptions, UnpinOptions } from "./jobs/backup/pin.ts";
export type { VerifiedSnapshot } from "./jobs/backup/prove-snapshot.ts";
export type { Pruned } from "./jobs/backup/prune-backups.ts";
export type { PruneOptions } from "./jobs/backup/prune-backups.ts";
export type { Taken } from "./jobs/backup/take-backup.ts";
export type { Verified } from "./jobs/backup/verify-backup.ts";
export type { VerifyOptions, VerifyResult } from "./jobs/backup/verify.ts";
export type { CertificateRow, Certificates } from "./jobs/certs/certificate-rows.ts";
export type { RequestedCertificates, RequestOptions } from "./jobs/certs/csr.ts";
export type { IssuedCertificate, IssueOptions } from "./jobs/certs/issue.ts";
export type { RenewOptions } from "./jobs/certs/renew.ts";
export type { RevokeOptions } from "./jobs/certs/revoke.ts";
export type { RotateCaOptions } from "./jobs/certs/rotate-ca.ts";
export type { ClusterOptions } from "./jobs/connect/context.ts";
export type { CompactOptions } from "./jobs/defrag/compact.ts";
export type { DefragOptions } from "./jobs/defrag/defrag.ts";
export type { RecoverSpaceOptions, RecoverSpaceResult } from "./jobs/defrag/recover-space.ts";
export type { DoctorOptions, DoctorWithoutClusterOptions } from "./jobs/doctor/options.ts";
export type { Examination } from "./jobs/doctor/examination.ts";
export type { FixOptions, FixResult } from "./jobs/doctor/fix.ts";
export type { MeasureOptions } from "./jobs/doctor/measure.ts";
export type { Measurement } from "./jobs/doctor/measure/measurement.ts";
export type { DrillOptions } from "./jobs/drill/plan-drill.ts";
export type { DrillAllOptions, DrillAllResult } from "./jobs/drill/drill-all.ts";
export type { DrillResult, RunDrillOptions } from "./jobs/drill/drill.ts";
export type { JobEvent } from "./jobs/events.ts";
export type { ClientExport, ExportChoice, ExportedClient } from "./jobs/export/clients/client-request.ts";
export type { FlannelNetworkOptions } from "./jobs/export/flannel-network.ts";
export type { ActivityOptions } from "./jobs/keys/activity.ts";
export type { DuOptions } from "./jobs/keys/du.ts";
export type { KeyHistoryOptions } from "./jobs/keys/history.ts";
export type { WriteKeysOptions } from "./jobs/keys/import.ts";
export type { ReadKeysOptions } from "./jobs/keys/read-keys.ts";
export type { RestoreNamespaceOptions, RestoreNamespaceResult } from "./jobs/keys/restore-namespace.ts";
export type { RestoreKeysOptions, RestoreKeysResult, RestoreNamedKeysOptions } from "./jobs/keys/restore.ts";
export type { FollowLogOptions, LogsOptions } from "./jobs/logs/logs.ts";
export type { JournalsOptions } from "./jobs/logs/log.ts";
export type { MigrateOptions } from "./jobs/migrate/migrate.ts";
export type { MigrateResult, MigrationPlan, MigrationStep } from "./jobs/migrate/report.ts";
export type { RebuildOptions, RebuildResult } from "./jobs/recover/rebuild.ts";
export type { RecoverOptions, RecoverResult } from "./jobs/recover/options.ts";
export type { RehearseOptions } from "./jobs/rehearse/rehearse.ts";
export type { RestoreChoices, RestoreOptions, RestoreResult } from "./jobs/restore/options.ts";
export type { RestoreBackupToFolderOptions, RestoreToFolderOptions } from "./jobs/restore/to-dir.ts";
export type { RestoredFolders } from "./jobs/restore/to-dir/restored-folders.ts";
export type { FolderChoice } from "./jobs/restore/to-dir/write-directories.ts";
export type { Question } from "./jobs/run/consent.ts";
export type { JobOptions } from "./jobs/run/job.ts";
export type { HeldLock } from "./jobs/run/locking.ts";
export type { Allowances, ChangeOptions } from "./jobs/run/options.ts";
export type { ChangeResult } from "./jobs/run/result.ts";
export type { HealthOptions, WatchHealthOptions } from "./jobs/status/health.ts";
export type { Status } from "./jobs/status/status.ts";
export type { UnlockOptions } from "./jobs/unlock/unlock.ts";
export type { DestroyOptions } from "./jobs/up/destroy.ts";
export type { Planned } from "./jobs/up/plan.ts";
export type { RestartOptions } from "./jobs/up/restart.ts";
export type { StopOptions } from "./jobs/up/stop.ts";
export type { UndoOptions } from "./jobs/up/undo.ts";
export type { UpOptions } from "./jobs/up/up.ts";
export type { CheckUpgradeOfFilesOptions, CheckUpgradeOptions } from "./jobs/upgrade/check.ts";
export type { UpgradeOptions } from "./jobs/upgrade/upgrade.ts";
export type * from "./jobs/certs/on-hosts/report.ts";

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
export { open, connect, type ConnectOptions } from "./jobs/open.js";
export type { Cluster } from "./jobs/cluster.js";
export { openSnapshot, type Snapshot, type SnapshotOptions } from "./jobs/open-snapshot.js";
export { doctorWithoutCluster as doctor } from "./jobs/doctor/doctor.js";
export { checkUpgradeOfFiles } from "./jobs/upgrade/check.js";
export { certificatesOnHosts } from "./jobs/certs/on-hosts/list.js";
export { renewCertificatesOnHosts } from "./jobs/certs/on-hosts/renew.js";
export type { CertificateHostsOptions } from "./jobs/certs/on-hosts/named-hosts.js";
export type { RenewOnHostsOptions } from "./jobs/certs/on-hosts/run.js";

// Errors and secrets.
export { QuorateError, QuorateErrors, type ErrorCode } from "./base/errors/errors.js";
export { ChangeError } from "./jobs/run/result.js";
export { explain, type Explanation } from "./jobs/explain/explain.js";
export { Secret } from "./adapters/pki/secret.js";

// What the calls read: keys, Kubernetes' objects and journals.
export { keyDifferences, type KeyDifference } from "./data/keys/differences.js";
export { exportKeys } from "./data/keys/export-keys.js";
export { withExportedKeys } from "./data/keys/read-export.js";
export type { KeyOrigin, KeySet } from "./data/keys/key-set.js";
export type { HistoryEntry } from "./data/keys/history-entry.js";
export { listObjects, type ListedObject } from "./data/kubernetes/list-objects.js";
export { objectDifferences, type ObjectDifference } from "./data/kubernetes/object-differences.js";
export { decodeObject, type DecodedObject } from "./data/kubernetes/decode/decode-object.js";
export { maskSecret } from "./data/kubernetes/secrets.js";
export type { ObjectChoice } from "./data/kubernetes/selection.js";
export type { RestoredObject } from "./data/kubernetes/restore/restored-object.js";
export { parseJournal } from "./engine/apply/journal.js";
export type { Journals } from "./jobs/run/journals.js";

// The phases of a change.
export { loadSpec } from "./cluster-file/load.js";
export type { Spec, MemberSpec } from "./cluster-file/spec.js";
export { openWorld, openClusterApi, type ConnectionApi } from "./world/open.js";
export type { ClusterApi } from "./world/open-cluster-api.js";
export type { OpenOptions } from "./world/open-options.js";
export type { World } from "./world/world.js";
export { connectionTo, type ConnectionRequest } from "./cluster-file/connection-to.js";
export type { Connection, Login } from "./cluster-file/connection.js";
export { comparedSurvey as survey, comparedPlan as plan, applyAndRecord as apply } from "./jobs/run/applied/phases.js";
export type { PlanOptions, Survey } from "./jobs/run/survey/survey-values.js";
export type { Plan, Stage, Goal, Problem } from "./engine/plan/plan.js";
export type { Step } from "./engine/steps/kinds.js";
export type { ApplyPlanOptions } from "./jobs/run/apply-plan.js";
export type { Report } from "./engine/apply/apply.js";
export type { RunEvent, Outcome } from "./engine/apply/events.js";

// The jobs that are no calls of a cluster.
export { init, type InitRequest } from "./jobs/init/init.js";
export { adoptMembers, type AdoptRequest } from "./jobs/adopt/adopt-members.js";
export { exportRecords, type ExportOptions, type Exported } from "./jobs/state/export.js";
export { importRecords, type ImportOptions, type Imported } from "./jobs/state/import.js";
export { rebuildRecords, type Rebuilt } from "./jobs/state/rebuild.js";
export { etcdctlEnvironment } from "./jobs/export/formats/etcdctl-environment.js";
export { tutorialEnvironment } from "./jobs/export/formats/tutorial-environment.js";
export { exportPrometheus, exportGrafana } from "./jobs/export/monitoring.js";
export { installJob, jobState, removeJob, type JobState } from "./adapters/schedule/units.js";
export type { Job } from "./adapters/schedule/unit-text.js";
export { readConfigFile } from "./serve/web/config-file.js";
export { resolveConfig, type ServeConfig } from "./serve/web/config.js";
export { openMonitor } from "./serve/monitor/open-monitor.js";
export type { Monitor, MonitorOptions } from "./serve/monitor/monitor.js";
export { serve, type Serving } from "./serve/web/serve.js";

// The options and results of the calls.
export type { CertificateRequest } from "./adapters/pki/write-requests.js";
export type { DrillReport } from "./adapters/records/drill-report.js";
export type { Rehearsal } from "./adapters/records/rehearsal.js";
export type { ClientName } from "./cluster-file/clients/client-kind.js";
export type { ArchiveEvent, ChainRow, Reached } from "./data/archive/events.js";
export type { Moment } from "./data/archive/moment.js";
export type { Replayed } from "./data/archive/snapshot-at.js";
export type { Backup, Catalogue } from "./data/backup/backup.js";
export type { Copied, CopiedBackup } from "./data/backup/copied.js";
export type { BackupState } from "./data/backup/state.js";
export type { StoreOptions } from "./data/backup/store.js";
export type { Activity, NamedWrites, ObjectWriter, Writes } from "./data/keys/usage/activity.js";
export type { Amounts, NamedAmounts, Usage, UsageChoice } from "./data/keys/usage/usage.js";
export type { Deletion } from "./data/undo/deletion-report.js";
export type { Advice } from "./engine/diagnosis/advice/advise.js";
export type { Diagnosis as DoctorDiagnosis } from "./engine/diagnosis/diagnosis.js";
export type { ClusterEvidence } from "./engine/diagnosis/evidence/cluster-evidence.js";
export type { Finding } from "./engine/diagnosis/finding.js";
export type { ConnectionHealth, UnseenMember } from "./engine/observe/endpoint-health.js";
export type { HashComparison } from "./engine/observe/hashes.js";
export type { Health, MemberHealth } from "./engine/observe/health.js";
export type { Diagnosis } from "./engine/recovery/diagnosis.js";
export type { RecoveryOptions } from "./engine/recovery/situation.js";
export type { Survivor } from "./engine/recovery/survivor.js";
export type { UpgradeCheck, UpgradeFinding } from "./engine/upgrade/check.js";
export type { MergedArchive } from "./jobs/archive/merge.js";
export type { ArchiveOptions } from "./jobs/archive/archive.js";
export type { ArchiveStatus } from "./jobs/archive/status.js";
export type { VerifyArchiveOptions } from "./jobs/archive/verify.js";
export type { Round } from "./jobs/backup/options.js";
export type { BackupOptions } from "./jobs/backup/backup.js";
export type { Backups } from "./jobs/backup/backups.js";
export type { ControlPlaneFiles, ControlPlaneFilesOptions } from "./jobs/backup/control-plane.js";
export type { CopyBackupsOptions } from "./jobs/backup/copy.js";
export type { Pinned } from "./jobs/backup/pin-backup.js";
export type { PinOptions, UnpinOptions } from "./jobs/backup/pin.js";
export type { VerifiedSnapshot } from "./jobs/backup/prove-snapshot.js";
export type { Pruned } from "./jobs/backup/prune-backups.js";
export type { PruneOptions } from "./jobs/backup/prune-backups.js";
export type { Taken } from "./jobs/backup/take-backup.js";
export type { Verified } from "./jobs/backup/verify-backup.js";
export type { VerifyOptions, VerifyResult } from "./jobs/backup/verify.js";
export type { CertificateRow, Certificates } from "./jobs/certs/certificate-rows.js";
export type { RequestedCertificates, RequestOptions } from "./jobs/certs/csr.js";
export type { IssuedCertificate, IssueOptions } from "./jobs/certs/issue.js";
export type { RenewOptions } from "./jobs/certs/renew.js";
export type { RevokeOptions } from "./jobs/certs/revoke.js";
export type { RotateCaOptions } from "./jobs/certs/rotate-ca.js";
export type { ClusterOptions } from "./jobs/connect/context.js";
export type { CompactOptions } from "./jobs/defrag/compact.js";
export type { DefragOptions } from "./jobs/defrag/defrag.js";
export type { RecoverSpaceOptions, RecoverSpaceResult } from "./jobs/defrag/recover-space.js";
export type { DoctorOptions, DoctorWithoutClusterOptions } from "./jobs/doctor/options.js";
export type { Examination } from "./jobs/doctor/examination.js";
export type { FixOptions, FixResult } from "./jobs/doctor/fix.js";
export type { MeasureOptions } from "./jobs/doctor/measure.js";
export type { Measurement } from "./jobs/doctor/measure/measurement.js";
export type { DrillOptions } from "./jobs/drill/plan-drill.js";
export type { DrillAllOptions, DrillAllResult } from "./jobs/drill/drill-all.js";
export type { DrillResult, RunDrillOptions } from "./jobs/drill/drill.js";
export type { JobEvent } from "./jobs/events.js";
export type { ClientExport, ExportChoice, ExportedClient } from "./jobs/export/clients/client-request.js";
export type { FlannelNetworkOptions } from "./jobs/export/flannel-network.js";
export type { ActivityOptions } from "./jobs/keys/activity.js";
export type { DuOptions } from "./jobs/keys/du.js";
export type { KeyHistoryOptions } from "./jobs/keys/history.js";
export type { WriteKeysOptions } from "./jobs/keys/import.js";
export type { ReadKeysOptions } from "./jobs/keys/read-keys.js";
export type { RestoreNamespaceOptions, RestoreNamespaceResult } from "./jobs/keys/restore-namespace.js";
export type { RestoreKeysOptions, RestoreKeysResult, RestoreNamedKeysOptions } from "./jobs/keys/restore.js";
export type { FollowLogOptions, LogsOptions } from "./jobs/logs/logs.js";
export type { JournalsOptions } from "./jobs/logs/log.js";
export type { MigrateOptions } from "./jobs/migrate/migrate.js";
export type { MigrateResult, MigrationPlan, MigrationStep } from "./jobs/migrate/report.js";
export type { RebuildOptions, RebuildResult } from "./jobs/recover/rebuild.js";
export type { RecoverOptions, RecoverResult } from "./jobs/recover/options.js";
export type { RehearseOptions } from "./jobs/rehearse/rehearse.js";
export type { RestoreChoices, RestoreOptions, RestoreResult } from "./jobs/restore/options.js";
export type { RestoreBackupToFolderOptions, RestoreToFolderOptions } from "./jobs/restore/to-dir.js";
export type { RestoredFolders } from "./jobs/restore/to-dir/restored-folders.js";
export type { FolderChoice } from "./jobs/restore/to-dir/write-directories.js";
export type { Question } from "./jobs/run/consent.js";
export type { JobOptions } from "./jobs/run/job.js";
export type { HeldLock } from "./jobs/run/locking.js";
export type { Allowances, ChangeOptions } from "./jobs/run/options.js";
export type { ChangeResult } from "./jobs/run/result.js";
export type { HealthOptions, WatchHealthOptions } from "./jobs/status/health.js";
export type { Status } from "./jobs/status/status.js";
export type { UnlockOptions } from "./jobs/unlock/unlock.js";
export type { DestroyOptions } from "./jobs/up/destroy.js";
export type { Planned } from "./jobs/up/plan.js";
export type { RestartOptions } from "./jobs/up/restart.js";
export type { StopOptions } from "./jobs/up/stop.js";
export type { UndoOptions } from "./jobs/up/undo.js";
export type { UpOptions } from "./jobs/up/up.js";
export type { CheckUpgradeOfFilesOptions, CheckUpgradeOptions } from "./jobs/upgrade/check.js";
export type { UpgradeOptions } from "./jobs/upgrade/upgrade.js";
export type * from "./jobs/certs/on-hosts/report.js";

/**
 * The typed library: open a cluster file, and make one call for each job. See docs/reference/library.md.
 *
 * @example
 * const cluster = await open("cluster.yaml");
 * await cluster.up({ onEvent, confirm });
 * await cluster.restore({ backup: "latest", signal });
 * await cluster.close();
 *
 * The other exports are the parts of these calls, and the jobs that need no cluster file yet, such as `init`. Most of
 * them take a spec from `loadSpec` and a world from `openWorld`.
 */
import type { Spec } from "./cluster-file/spec.js";
import type { Always } from "./jobs/deprecated/aliases.js";
import { withWorldAliases, type AliasedWorld } from "./jobs/deprecated/world.js";
import { openWorld as openTodaysWorld, type OpenOptions } from "./world/open.js";

export { connect, open, type ConnectOptions } from "./jobs/open.js";
export { openSnapshot, type Snapshot, type SnapshotOptions } from "./jobs/open-snapshot.js";
export { doctorWithoutCluster as doctor } from "./jobs/doctor/doctor.js";
export type { Diagnosis as DoctorDiagnosis } from "./engine/diagnosis/diagnosis.js";
export type { Finding } from "./engine/diagnosis/finding.js";
export type { ClusterEvidence } from "./engine/diagnosis/evidence/cluster-evidence.js";
export type { Cluster } from "./jobs/cluster.js";
export { checkUpgradeOfFiles } from "./jobs/upgrade/check.js";
export { certificatesOnHosts } from "./jobs/certs/on-hosts/list.js";
export { renewCertificatesOnHosts } from "./jobs/certs/on-hosts/renew.js";
export type { CertificateHostsOptions } from "./jobs/certs/on-hosts/named-hosts.js";
export type { RenewOnHostsOptions } from "./jobs/certs/on-hosts/run.js";
export type * from "./jobs/certs/on-hosts/report.js";
export type * from "./jobs/types.js";
export { ChangeError } from "./jobs/run/result.js";
export { Secret } from "./adapters/pki/secret.js";

/** Open the real world of a spec. Nothing is created or connected yet, except ports that are forwarded through ssh. */
export const openWorld = async (spec: Spec, options?: OpenOptions): Promise<AliasedWorld<Always>> =>
  withWorldAliases(await openTodaysWorld(spec, options));

// These also have the names of earlier releases.
export { parseSpec, loadSpec } from "./jobs/deprecated/spec.js";
export { observe, survey } from "./jobs/deprecated/observation.js";
export { mayPass, plan } from "./jobs/deprecated/plan.js";
export { apply } from "./jobs/deprecated/apply.js";
export type * from "./jobs/deprecated/types.js";

export { init, type InitRequest } from "./jobs/init/init.js";
export { connectionTo, type ConnectionRequest } from "./cluster-file/connection-to.js";
export type { Connection, Login } from "./cluster-file/connection.js";
export { openClusterApi, type ClusterApi, type ConnectionApi, type OpenOptions } from "./world/open.js";
export { settledPlan } from "./jobs/run/settled-plan.js";
export { planAgain } from "./jobs/run/plan-again.js";
export { surveyDatabase, type DatabaseSurveyOptions } from "./jobs/run/survey/survey-database.js";
export { adviceOf as advise } from "./jobs/advise/collect-advice.js";
export { health, hashCheck } from "./jobs/connect/ask-health.js";
export { journalsOfHosts, journalsOfOperator, memberLog, type Journals } from "./jobs/run/journals.js";
export { parseJournal } from "./engine/apply/journal.js";
export { lockHolders, stealLock, whileLocked, type HeldLock } from "./jobs/run/locking.js";
export { upgradeTarget, withVersion } from "./jobs/run/survey/upgrade-path.js";
export { wayBack, type PastRun, type WayBack } from "./jobs/up/way-back.js";
export { collectCertificates } from "./jobs/certs/collect-certificates.js";
export type { CertificateRow, Certificates } from "./jobs/certs/certificate-rows.js";
export { applyDrill, listDrills, planDrill, type DrillOptions } from "./jobs/drill/apply-drill.js";
export type { DrillReport } from "./adapters/records/drill-report.js";
export { openBackups } from "./world/open-backups.js";
export { backupRound, type Round } from "./jobs/backup/backup-round.js";
export { takeBackup, type Taken, type TakeOptions } from "./jobs/backup/take-backup.js";
export { verifyBackup, type Verified } from "./jobs/backup/verify-backup.js";
export { pruneBackups, type Pruned } from "./jobs/backup/prune-backups.js";
export { changePin } from "./jobs/backup/pin-backup.js";
export { copyInto } from "./jobs/backup/copy-backups.js";
export { backupState } from "./jobs/backup/backup-state.js";
export { readCatalogue } from "./data/backup/catalogue.js";
export { chooseBackup } from "./data/backup/choose.js";
export { fetchSnapshot, readContext } from "./data/backup/fetch.js";
export { installJob, jobState, removeJob, type JobState } from "./adapters/schedule/units.js";
export type { Job } from "./adapters/schedule/unit-text.js";
export type { Backup, Catalogue } from "./data/backup/backup.js";
export type { BackupState } from "./data/backup/state.js";
export type { Store, StoreOptions } from "./data/backup/store.js";
export type { Vault } from "./adapters/vault/vault.js";
export { restoreSurveyor, type RestoreSurveyor } from "./jobs/restore/survey-restore.js";
export { withWayBack } from "./jobs/restore/survey-undo.js";
export { backupSource, momentSource, snapshotSource, type RestoreSource } from "./jobs/restore/restore-source.js";
export type { PreparedRestore } from "./engine/plan/restoration.js";
export type { RestoreChoices } from "./jobs/restore/prepare-restore.js";
export { inheritCa } from "./jobs/restore/inherit-records.js";
export { planRecovery } from "./jobs/deprecated/new-data.js";
export type { PlannedRecovery } from "./jobs/recover/plan-recovery.js";
export type { Diagnosis } from "./engine/recovery/diagnosis.js";
export type { RecoveryOptions } from "./engine/recovery/situation.js";
export type { Survivor } from "./engine/recovery/survivor.js";
export { revoke } from "./jobs/certs/revoke.js";
export { issueClient, type ClientRequest, type IssuedClient } from "./adapters/pki/issue-client.js";
export { makeNextCa } from "./adapters/pki/next-ca.js";
export { exportCfsslNames } from "./adapters/pki/export-files.js";
export { targetsOf } from "./jobs/connect/discovery/target.js";
export { readOwnTrust } from "./jobs/adopt/own-trust.js";
export { inspectAnyCluster, inspectCluster } from "./jobs/adopt/inspect-cluster.js";
export type { InspectionRequest } from "./jobs/deprecated/new-data.js";
export { adoptionOf } from "./jobs/adopt/adoption.js";
export type { Adoption } from "./jobs/adopt/report-types.js";
export { adoptMembers, type AdoptRequest } from "./jobs/adopt/adopt-members.js";
export { exportRecords, type ExportOptions, type Exported } from "./adapters/records/export.js";
export { importRecords, type ImportOptions, type Imported } from "./adapters/records/import.js";
export { rebuildRecords, type Rebuilt } from "./jobs/state/rebuild.js";
export { etcdctlEnvironment } from "./jobs/export/formats/etcdctl-environment.js";
export { exportGrafana, exportPrometheus } from "./jobs/export/monitoring.js";
export { openMonitor } from "./serve/monitor/open-monitor.js";
export type { Monitor, MonitorOptions } from "./serve/monitor/monitor.js";
export { metricsText } from "./serve/monitor/metrics/text.js";
export { tutorialEnvironment } from "./jobs/export/formats/tutorial-environment.js";
export { explain, type Explanation } from "./jobs/explain/explain.js";
export { QuorateError, QuorateErrors, type ErrorCode } from "./base/errors/errors.js";
export type { MemberSpec } from "./cluster-file/spec.js";
export type { Health, MemberHealth } from "./engine/observe/health.js";
export type { ConnectionHealth, UnseenMember } from "./engine/observe/endpoint-health.js";
export type { HashComparison } from "./engine/observe/hashes.js";
export type { Advice } from "./engine/diagnosis/advice/advise.js";
export { isEmpty, isTransient, refused, type Goal, type Problem } from "./engine/plan/plan.js";
export type { Outcome } from "./engine/apply/events.js";

export { runArchive, type ArchiveOptions } from "./jobs/archive/run-archive.js";
export { archiveLag, archiveState, verifyArchive } from "./jobs/archive/archive-state.js";
export { mergeArchive, type MergedArchive } from "./jobs/archive/archive-merge.js";
export type { ArchiveEvent, ChainRow, Reached } from "./data/archive/events.js";
export type { Moment } from "./data/archive/moment.js";
export { withBackupKeys } from "./data/archive/replayed.js";
export { snapshotAt } from "./data/archive/snapshot-at.js";
export type { KeyOrigin, KeySet } from "./data/keys/key-set.js";
export { keyDifferences, type KeyDifference } from "./data/keys/differences.js";
export type { HistoryEntry } from "./data/keys/history-entry.js";
export { listObjects, type ListedObject } from "./data/kubernetes/list-objects.js";
export { decodeObject, type DecodedObject } from "./data/kubernetes/decode/decode-object.js";
export { maskSecret } from "./data/kubernetes/secrets.js";
export { objectDifferences, type ObjectDifference } from "./data/kubernetes/object-differences.js";
export type { ObjectChoice } from "./data/kubernetes/selection.js";
export type { RestoredObject } from "./data/kubernetes/restore/restored-object.js";
export { exportKeys } from "./data/keys/export-keys.js";
export { withExportedKeys } from "./data/keys/read-export.js";
export { compareKeys } from "./jobs/keys/compare-keys.js";
export { clusterKeys } from "./jobs/connect/cluster-keys.js";
export { applyKeys, surveyKeys, type KeyChoice, type KeySurvey } from "./jobs/keys/write-keys.js";
export { readConfigFile } from "./serve/web/config-file.js";
export { resolveConfig, type ServeConfig } from "./serve/web/config.js";
export { serve, type Serving } from "./serve/web/serve.js";

/**
 * The typed library: every verb of the command line as a function of values.
 *
 * Load the cluster file as a spec, and open the spec as a world. Most other functions take these two.
 *
 * @example
 * // init: the text of a cluster file
 * const { text } = await init({ members: ["a=10.0.0.1", "b=10.0.0.2", "c=10.0.0.3"] }, { file: "cluster.yaml" });
 * @example
 * // up; for plan, leave out apply
 * const spec = await loadSpec("cluster.yaml");
 * const world = await openWorld(spec);
 * const { surveyed, plan: next } = await settledPlan(spec, world);
 * if (!isEmpty(next) && !refused(next))
 *   await apply({ spec, world, survey: surveyed, plan: next, command: "my-program" });
 * await world.close();
 * @example
 * // stop, destroy, certs renew, restart: the same calls with another goal; the last two take `only: ["etcd2"]`
 * const surveyed = await survey(spec, world, "absent");
 * const gone = plan(surveyed, { goal: "absent" });
 * await apply({ spec, world, survey: surveyed, plan: gone, command: "my-program" });
 * @example
 * // defrag, compact, recover-space, rebuild: survey the database before planning
 * const database = await surveyDatabase(await survey(spec, world), world, { keep: 1000n });
 * const compacting = plan(database, { goal: "compacted" });
 * @example
 * // health, hash-check: only the members' API is opened
 * const api = await openClusterApi(spec);
 * const { healthy, leader } = await health(spec, api);
 * const { verdict } = await hashCheck(spec, api);
 * @example
 * // status, advise, log, logs, unlock
 * const observation = await observe(spec, world, []);
 * const advice = await advise(spec, world);
 * const runs = await journalsOfHosts(spec, world);
 * const lines = await memberLog(spec, world, "etcd2");
 * await stealLock(world, await lockHolders(spec, world));
 * @example
 * // backup, backups, backup verify, backup prune; openBackups opens a vault without a cluster file
 * const { taken, problems } = await backupRound(spec, world, { ifDue: true });
 * const { backups, overdue } = await backupState(world);
 * await verifyBackup(world, chooseBackup(await readCatalogue(await world.backups()), "latest"));
 * const { decisions } = await pruneBackups(world, { dryRun: true });
 * @example
 * // upgrade: the text of the cluster file with another version, for up to apply
 * const text = withVersion(await readFile(spec.file, "utf8"), await upgradeTarget("3.6", spec, world));
 * @example
 * // restore; to continue one that has a fence, open the world with { behindFence: true }
 * const surveyor = restoreSurveyor(world, { source: backupSource(world), folder: "/var/tmp/private" });
 * const restoring = await settledPlan(spec, world, { goal: "restored" }, surveyor.closer);
 * await apply({ spec, world, survey: restoring.surveyed, plan: restoring.plan, command: "my-program" });
 * await surveyor.conclude();
 * @example
 * // undo: apply the cluster file from before a run
 * const { past } = await wayBack(world, "2026-11-22T10");
 * const before = parseSpec(past.file, { file: spec.file });
 * @example
 * // certs, certs export, certs issue, certs revoke, certs rotate-ca; up applies the last two to the members
 * const { rows } = await collectCertificates(spec, world);
 * await exportCfsslNames(world.authority, ["etcd2"], "/etc/cfssl-names");
 * await issueClient(spec, "backup", { out: "/etc/backup-tls" });
 * await revoke(spec, world, "backup", { reason: "key-compromise" });
 * await whileLocked(spec, world, "my-program", () => makeNextCa(spec));
 * @example
 * // adopt: describe a cluster that quorate did not create, and take it over as it is
 * const request = { name: "etcd", targets: targetsOf(["a"]), unit: undefined, ssh: {}, trust, reading, open, warn };
 * const found = adoptionOf(await inspectCluster(request), { ...request, settingsOf: undefined }, reading, Date.now());
 * await adoptMembers(found.spec, world, { command: "my-program", file: found.text, consent: async () => undefined });
 */
import type { Spec } from "./cluster-file/spec.js";
import type { Always } from "./library/deprecated/aliases.js";
import { withWorldAliases, type AliasedWorld } from "./library/deprecated/world.js";
import { openWorld as openTodaysWorld, type OpenOptions } from "./world/open.js";

/** Open the real world of a spec. Nothing is created or connected yet, except ports that are forwarded through ssh. */
export const openWorld = async (spec: Spec, options?: OpenOptions): Promise<AliasedWorld<Always>> =>
  withWorldAliases(await openTodaysWorld(spec, options));

// These also have the names of earlier releases.
export { parseSpec, loadSpec } from "./library/deprecated/spec.js";
export { observe, survey } from "./library/deprecated/observation.js";
export { mayPass, plan } from "./library/deprecated/plan.js";
export { apply } from "./library/deprecated/apply.js";
export type * from "./library/deprecated/types.js";

export { init, type InitRequest } from "./use-cases/set-up/init.js";
export { openClusterApi, type ClusterApi, type OpenOptions } from "./world/open.js";
export { settledPlan } from "./use-cases/change/settled-plan.js";
export { planAgain } from "./use-cases/change/plan-again.js";
export { surveyDatabase, type DatabaseSurveyOptions } from "./use-cases/change/survey-database.js";
export { adviceOf as advise } from "./use-cases/inspect/advise.js";
export { health, hashCheck } from "./use-cases/inspect/health.js";
export { journalsOfHosts, journalsOfOperator, memberLog, type Journals } from "./use-cases/inspect/log.js";
export { parseJournal } from "./engine/apply/journal.js";
export { lockHolders, stealLock, whileLocked, type HeldLock } from "./use-cases/change/locking.js";
export { upgradeTarget, withVersion } from "./use-cases/change/upgrade.js";
export { wayBack, type PastRun, type WayBack } from "./use-cases/change/undo.js";
export { collectCertificates } from "./use-cases/certificates/certificates.js";
export type { CertificateRow, Certificates } from "./use-cases/certificates/certificate-rows.js";
export { applyDrill, listDrills, planDrill, type DrillOptions } from "./use-cases/drill/drill.js";
export type { DrillReport } from "./adapters/records/drill-report.js";
export { openBackups } from "./world/open.js";
export { backupRound, type Round } from "./use-cases/backup/backup-round.js";
export { takeBackup, type Taken, type TakeOptions } from "./use-cases/backup/take-backup.js";
export { verifyBackup, type Verified } from "./use-cases/backup/verify-backup.js";
export { pruneBackups, type Pruned } from "./use-cases/backup/prune-backups.js";
export { backupState } from "./use-cases/backup/backup-state.js";
export { readCatalogue } from "./data/backup/catalogue.js";
export { chooseBackup } from "./data/backup/choose.js";
export { fetchSnapshot, readContext } from "./data/backup/fetch.js";
export { installJob, jobState, removeJob, type JobState } from "./adapters/schedule/units.js";
export type { Job } from "./adapters/schedule/unit-text.js";
export type { Backup, Catalogue } from "./data/backup/backup.js";
export type { BackupState } from "./data/backup/state.js";
export type { Store, StoreOptions } from "./data/backup/store.js";
export type { Vault } from "./adapters/vault/vault.js";
export { restoreSurveyor, type RestoreSurveyor } from "./use-cases/restore/survey-restore.js";
export { withWayBack } from "./use-cases/restore/undo-restore.js";
export { backupSource, momentSource, snapshotSource, type RestoreSource } from "./use-cases/restore/restore-source.js";
export type { PreparedRestore } from "./engine/plan/restoration.js";
export type { RestoreChoices } from "./use-cases/restore/prepare-restore.js";
export { inheritCa } from "./use-cases/certificates/inherit-ca.js";
export { planRecovery, type PlannedRecovery } from "./use-cases/recover/recover.js";
export type { Diagnosis } from "./engine/recovery/diagnosis.js";
export type { RecoveryOptions } from "./engine/recovery/situation.js";
export type { Survivor } from "./engine/recovery/survivor.js";
export { revoke } from "./use-cases/certificates/revoke.js";
export { issueClient, type ClientRequest, type IssuedClient } from "./adapters/pki/issue-client.js";
export { makeNextCa } from "./adapters/pki/next-ca.js";
export { exportCfsslNames } from "./adapters/pki/export-files.js";
export { targetsOf } from "./use-cases/adopt/target.js";
export { readOwnTrust } from "./use-cases/adopt/own-trust.js";
export { inspectCluster, type InspectionRequest } from "./use-cases/adopt/inspect-cluster.js";
export { adoptionOf } from "./use-cases/adopt/adoption.js";
export type { Adoption } from "./use-cases/adopt/report-types.js";
export { adoptMembers, type AdoptRequest } from "./use-cases/adopt/adopt.js";
export { exportRecords, type ExportOptions, type Exported } from "./adapters/records/export.js";
export { importRecords, type ImportOptions, type Imported } from "./adapters/records/import.js";
export { rebuildRecords, type Rebuilt } from "./use-cases/set-up/rebuild-records.js";
export { etcdctlEnvironment } from "./use-cases/export/formats/etcdctl-environment.js";
export { exportGrafana, exportPrometheus } from "./use-cases/export/export-monitoring.js";
export { openMonitor } from "./serve/monitor/open-monitor.js";
export type { Monitor, MonitorOptions } from "./serve/monitor/monitor.js";
export { metricsText } from "./serve/monitor/metrics/text.js";
export { tutorialEnvironment } from "./use-cases/export/formats/tutorial-environment.js";
export { explain, type Explanation } from "./use-cases/inspect/explain.js";
export { QuorateError, QuorateErrors, type ErrorCode } from "./base/errors/errors.js";
export type { MemberSpec } from "./cluster-file/spec.js";
export type { Health, MemberHealth } from "./engine/observe/health.js";
export type { HashComparison } from "./engine/observe/hashes.js";
export type { Advice } from "./diagnosis/advise/advise.js";
export { isEmpty, isTransient, refused, type Goal, type Problem } from "./engine/plan/plan.js";
export type { Outcome } from "./engine/apply/events.js";

export { runArchive, type ArchiveOptions } from "./use-cases/archive/archive.js";
export { archiveLag, archiveState, verifyArchive } from "./use-cases/archive/archive-state.js";
export { mergeArchive, type MergedArchive } from "./use-cases/archive/archive-merge.js";
export type { ArchiveEvent, ChainRow, Reached } from "./data/archive/events.js";
export type { Moment } from "./data/archive/moment.js";
export { withBackupKeys } from "./data/archive/replayed.js";
export { snapshotAt } from "./data/archive/snapshot-at.js";
export type { KeySet } from "./data/keys/key-set.js";
export { keyDifferences, type KeyDifference } from "./data/keys/differences.js";
export { exportKeys } from "./data/keys/export-keys.js";
export { withExportedKeys } from "./data/keys/read-export.js";
export { clusterKeys } from "./use-cases/keys/cluster-keys.js";
export { applyKeys, surveyKeys, type KeyChoice, type KeySurvey } from "./use-cases/keys/write-keys.js";
export { readConfigFile } from "./serve/web/config-file.js";
export { resolveConfig, type ServeConfig } from "./serve/web/config.js";
export { serve, type Serving } from "./serve/web/serve.js";

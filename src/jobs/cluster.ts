/** The calls of a cluster that `open` and `connect` return. */
import type { DrillReport } from "../adapters/records/drill-report.ts";
import type { Rehearsal } from "../adapters/records/rehearsal.ts";
import type { Replayed } from "../data/archive/snapshot-at.ts";
import type { Copied } from "../data/backup/copied.ts";
import type { HistoryEntry } from "../data/keys/history-entry.ts";
import type { KeySet } from "../data/keys/key-set.ts";
import type { Activity } from "../data/keys/usage/activity.ts";
import type { Usage } from "../data/keys/usage/usage.ts";
import type { Advice } from "../engine/diagnosis/advice/advise.ts";
import type { ConnectionHealth } from "../engine/observe/endpoint-health.ts";
import type { HashComparison } from "../engine/observe/hashes.ts";
import type { UpgradeCheck } from "../engine/upgrade/check.ts";
import type { ArchiveOptions } from "./archive/archive.ts";
import type { MergedArchive } from "./archive/merge.ts";
import type { ArchiveStatus } from "./archive/status.ts";
import type { VerifyArchiveOptions } from "./archive/verify.ts";
import type { BackupOptions } from "./backup/backup.ts";
import type { Backups } from "./backup/backups.ts";
import type { ControlPlaneFiles, ControlPlaneFilesOptions } from "./backup/control-plane.ts";
import type { CopyBackupsOptions } from "./backup/copy.ts";
import type { Pinned } from "./backup/pin-backup.ts";
import type { PinOptions, UnpinOptions } from "./backup/pin.ts";
import type { Pruned, PruneOptions } from "./backup/prune-backups.ts";
import type { Round } from "./backup/options.ts";
import type { VerifyOptions, VerifyResult } from "./backup/verify.ts";
import type { Certificates } from "./certs/certificate-rows.ts";
import type { RequestedCertificates, RequestOptions } from "./certs/csr.ts";
import type { IssuedCertificate, IssueOptions } from "./certs/issue.ts";
import type { RenewOptions } from "./certs/renew.ts";
import type { RevokeOptions } from "./certs/revoke.ts";
import type { RotateCaOptions } from "./certs/rotate-ca.ts";
import type { CompactOptions } from "./defrag/compact.ts";
import type { DefragOptions } from "./defrag/defrag.ts";
import type { RecoverSpaceOptions, RecoverSpaceResult } from "./defrag/recover-space.ts";
import type { Examination } from "./doctor/examination.ts";
import type { FixOptions, FixResult } from "./doctor/fix.ts";
import type { MeasureOptions } from "./doctor/measure.ts";
import type { Measurement } from "./doctor/measure/measurement.ts";
import type { DoctorOptions } from "./doctor/options.ts";
import type { DrillAllOptions, DrillAllResult } from "./drill/drill-all.ts";
import type { DrillResult, RunDrillOptions } from "./drill/drill.ts";
import type { ClientExport, ExportChoice, ExportedClient } from "./export/clients/client-request.ts";
import type { FlannelNetworkOptions } from "./export/flannel-network.ts";
import type { ActivityOptions } from "./keys/activity.ts";
import type { DuOptions } from "./keys/du.ts";
import type { KeyHistoryOptions } from "./keys/history.ts";
import type { WriteKeysOptions } from "./keys/import.ts";
import type { ReadKeysOptions } from "./keys/read-keys.ts";
import type { RestoreNamespaceOptions, RestoreNamespaceResult } from "./keys/restore-namespace.ts";
import type { RestoreKeysOptions, RestoreKeysResult, RestoreNamedKeysOptions } from "./keys/restore.ts";
import type { JournalsOptions } from "./logs/log.ts";
import type { FollowLogOptions, LogsOptions } from "./logs/logs.ts";
import type { MigrateOptions } from "./migrate/migrate.ts";
import type { MigrateResult } from "./migrate/report.ts";
import type { RecoverOptions, RecoverResult } from "./recover/options.ts";
import type { RebuildOptions, RebuildResult } from "./recover/rebuild.ts";
import type { RehearseOptions } from "./rehearse/rehearse.ts";
import type { RestoreOptions, RestoreResult } from "./restore/options.ts";
import type { RestoreBackupToFolderOptions } from "./restore/to-dir.ts";
import type { RestoredFolders } from "./restore/to-dir/restored-folders.ts";
import type { JobOptions } from "./run/job.ts";
import type { Journals } from "./run/journals.ts";
import type { HeldLock } from "./run/locking.ts";
import type { Allowances, ChangeOptions } from "./run/options.ts";
import type { ChangeResult } from "./run/result.ts";
import type { HealthOptions, WatchHealthOptions } from "./status/health.ts";
import type { Status } from "./status/status.ts";
import type { UnlockOptions } from "./unlock/unlock.ts";
import type { DestroyOptions } from "./up/destroy.ts";
import type { Planned } from "./up/plan.ts";
import type { RestartOptions } from "./up/restart.ts";
import type { StopOptions } from "./up/stop.ts";
import type { UndoOptions } from "./up/undo.ts";
import type { UpOptions } from "./up/up.ts";
import type { CheckUpgradeOptions } from "./upgrade/check.ts";
import type { UpgradeOptions } from "./upgrade/upgrade.ts";
import type { LastApplied } from "./state/file.ts";

/**
 * Each call reads the cluster file, and opens and closes its own connections. Calls throw QuorateError, or
 * QuorateErrors with every problem of the file. Those that return a ChangeResult throw a ChangeError, which has that
 * result, when the plan is refused, the run fails or is interrupted, or the cluster is not healthy after it.
 */
export interface Cluster {
  /** What `up` would do. A refused plan is returned too. */
  plan(options?: Allowances): Promise<Planned>;
  /** Create or change the cluster as its file says, and check its health. */
  up(options?: UpOptions): Promise<ChangeResult>;
  /** End every member's process, or that of one `member`; the data is kept. */
  stop(options?: StopOptions): Promise<ChangeResult>;
  /** Remove everything except journals, snapshots, backups and their keys. Needs `name` or `confirm`. */
  destroy(options: DestroyOptions): Promise<ChangeResult>;
  /** Restart members one after the other, with the units that they have. */
  restart(options: RestartOptions): Promise<ChangeResult>;
  /** Change the version of etcd by a safe path, and write it into the cluster file. */
  upgrade(options: UpgradeOptions): Promise<ChangeResult>;
  /** Move a StatefulSet of Bitnami's chart to etcd's official image, or back. Needs `name` or `confirm`. */
  migrate(options: MigrateOptions): Promise<MigrateResult>;
  /** Whether an upgrade will work, whoever performs it. It changes nothing. An obstacle is a result, not an error. */
  checkUpgrade(options?: CheckUpgradeOptions): Promise<UpgradeCheck>;
  /** Apply the cluster file from before a run, and write it back. */
  undo(options?: UndoOptions): Promise<ChangeResult>;

  /** Check that every member can commit a proposal. An unhealthy cluster is a result, not an error. */
  health(options?: HealthOptions): Promise<ConnectionHealth>;
  /** Repeat that check until the signal is aborted. @returns the last result */
  watchHealth(options: WatchHealthOptions): Promise<ConnectionHealth>;
  /** The verdict on the cluster, what each host and member reports, and the state of the backups. */
  status(): Promise<Status>;
  /** Why the cluster is down or slow, with the evidence and the repair. It changes nothing, and takes some seconds. */
  doctor(options?: DoctorOptions): Promise<Examination>;
  /** Measure fdatasync on the hosts and the round trips between them, and propose settings. No member needs to run. */
  measure(options?: MeasureOptions): Promise<Measurement>;
  /** Problems and risks, each with what to do. */
  advise(): Promise<readonly Advice[]>;
  /** Compare the hash of every member's keys at one revision. */
  hashCheck(): Promise<HashComparison>;
  /** The newest lines of a member's log, at most 200. */
  logs(options: LogsOptions): Promise<readonly string[]>;
  /** Report those lines, and then each second the new ones, until the signal is aborted. */
  followLog(options: FollowLogOptions): Promise<void>;
  /** The text of each run's journal, for `parseJournal`. */
  journals(options?: JournalsOptions): Promise<Journals>;
  /** The cluster file that was applied last, by any operator. */
  appliedFile(): Promise<LastApplied>;
  /** Who holds the cluster's lock, by host. */
  lockHolders(): Promise<readonly HeldLock[]>;
  /** Abort the run that holds the lock, and release the lock. @returns who held it */
  unlock(options?: UnlockOptions): Promise<readonly HeldLock[]>;

  /** Store a backup in every vault, prove it, and prune. Failures of single vaults and proofs are in `problems`. */
  backup(options?: BackupOptions): Promise<Round>;
  /** The catalogue, newest first, and what is due. */
  backups(): Promise<Backups>;
  /** Restore each copy of a backup into a throw-away etcd, and compare it with the manifest. */
  verify(options?: VerifyOptions): Promise<VerifyResult>;
  /** Let retention keep a backup, and give it a label that names it. */
  pin(options: PinOptions): Promise<Pinned>;
  /** End a pin. The backup stays until retention runs. */
  unpin(options: UnpinOptions): Promise<Pinned>;
  /** Copy the backups that a location lacks. Damaged sources and failed locations are in `problems`. */
  copyBackups(options?: CopyBackupsOptions): Promise<Copied>;
  /** Remove the backups that no rule of `backup.keep` keeps. */
  prune(options?: PruneOptions): Promise<Pruned>;
  /** Write the CAs and other files of kubeadm's control plane from a backup to a folder, in clear. */
  controlPlaneFiles(options: ControlPlaneFilesOptions): Promise<ControlPlaneFiles>;
  /** Store every change, until the signal is aborted or, with `once`, the archive has caught up. */
  archive(options?: ArchiveOptions): Promise<void>;
  /** The revisions that can be restored, and the lag of the archive. */
  archiveStatus(): Promise<ArchiveStatus>;
  /** Replay the archive up to a moment, and check the result in a throw-away etcd. */
  verifyArchive(options?: VerifyArchiveOptions): Promise<Replayed>;
  /** Merge the small segments of the archive. */
  mergeArchive(options?: JobOptions): Promise<MergedArchive>;

  /** Replace the cluster's data by that of a backup, or continue doing so. The old data is kept on the hosts. */
  restore(options?: RestoreOptions): Promise<RestoreResult>;
  /** Give up an unfinished restore, and return to the old data and units. */
  undoRestore(options?: ChangeOptions): Promise<ChangeResult>;
  /** Put the keys with a prefix back into the running cluster. */
  restoreKeys(options: RestoreKeysOptions | RestoreNamedKeysOptions): Promise<RestoreKeysResult>;
  /** Call `work` with the keys of a backup or of the running cluster. They can be read only until it ends. */
  readKeys<T>(options: ReadKeysOptions, work: (keys: KeySet) => Promise<T>): Promise<T>;
  /** Call `work` with the changes of one key, the oldest first. They can be read only until it ends. */
  readHistory<T>(options: KeyHistoryOptions, work: (history: AsyncIterable<HistoryEntry>) => Promise<T>): Promise<T>;
  /** Put the missing objects of one namespace of Kubernetes back into the running cluster. */
  restoreNamespace(options: RestoreNamespaceOptions): Promise<RestoreNamespaceResult>;
  /** Bytes, keys and revisions by prefix: of the running cluster, a backup or a file. */
  du(options?: DuOptions): Promise<Usage>;
  /** Watch for some time: writes by prefix, key and Kubernetes' writer, and requests by method. */
  activity(options: ActivityOptions): Promise<Activity>;
  /** Write a data folder for each member of a new cluster. Nothing is started. */
  restoreToFolder(options: RestoreBackupToFolderOptions): Promise<RestoredFolders>;
  /** Write keys into the running cluster, where they differ. */
  writeKeys(options: WriteKeysOptions): Promise<ChangeResult>;

  /**
   * Examine as `doctor` does, make the repairs that are safe, and examine again. What is left is in the result, as is
   * a repair that has failed. Needs `name` or `confirm` where writes may be lost.
   */
  fix(options?: FixOptions): Promise<FixResult>;
  /** Find out what is broken, and repair it. Needs `name` or `confirm` where writes may be lost. */
  recover(options?: RecoverOptions): Promise<RecoverResult>;
  /** Replace wrong or broken data of a member by that of the others, and compare the members' data. */
  rebuild(options: RebuildOptions): Promise<RebuildResult>;
  /**
   * Prepare a restore, a recovery or a rebuild, stage and start its data, and remove that again. No member stops, and no
   * key is written. An obstacle is a result, not an error.
   */
  rehearse(options?: RehearseOptions): Promise<Rehearsal>;
  /** The last rehearsal of each repair on this machine, newest first. */
  rehearsals(): Promise<readonly Rehearsal[]>;
  /** Remove superseded revisions. */
  compact(options?: CompactOptions): Promise<ChangeResult>;
  /** Defragment the members with much free space, one at a time. */
  defrag(options?: DefragOptions): Promise<ChangeResult>;
  /** Compact, defragment, and disarm the NOSPACE alarm. */
  recoverSpace(options?: RecoverSpaceOptions): Promise<RecoverSpaceResult>;
  /** Inflict one real fault while clients use the cluster, and judge what they got. Needs `name` or `confirm`. */
  drill(options: RunDrillOptions): Promise<DrillResult>;
  /** Every drill but lose-host, until one does not hold. That is a result, and is not thrown. */
  drillAll(options: DrillAllOptions): Promise<DrillAllResult>;
  /** The reports of this operator's drills, newest first. */
  drills(): Promise<readonly DrillReport[]>;

  /** The certificates on this machine, on the hosts, and as served. */
  certificates(): Promise<Certificates>;
  /** Issue a client certificate. */
  issueCertificate(options: IssueOptions): Promise<IssuedCertificate>;
  /** Write keys and signing requests for the members and for quorate's client. Existing keys are kept. */
  requestCertificates(options: RequestOptions): Promise<RequestedCertificates>;
  /** Renew the members' certificates that are due. Nothing is restarted. */
  renewCertificates(options?: RenewOptions): Promise<ChangeResult>;
  /** Revoke a certificate, and update every member's CRL. */
  revokeCertificate(options: RevokeOptions): Promise<ChangeResult>;
  /** Create a new CA, and change the members to it. */
  rotateCa(options?: RotateCaOptions): Promise<ChangeResult>;
  /** Write the CA and the members' certificates into the folder `out`, under cfssl's names. @returns their paths */
  exportCertificates(options: { readonly out: string }): Promise<readonly string[]>;

  /** Write the settings of kubeadm, kube-apiserver, flannel or Patroni, and a client certificate of its own. */
  exportClient(options: ClientExport): Promise<ExportedClient>;
  /** Stop reporting an exported client that is gone. Its certificate stays valid. @returns the names of the clients */
  forgetExport(options: ExportChoice): Promise<readonly string[]>;
  /** Write flannel's network configuration to etcd. A different one is overwritten only with `replace`. */
  writeFlannelNetwork(options?: FlannelNetworkOptions): Promise<ChangeResult>;

  /** Abort the calls that are going on, as their signals would, and wait for them. Later calls throw E_USAGE. */
  close(): Promise<void>;
}

/** The calls of a cluster that `open` and `connect` return. */
import type { DrillReport } from "../adapters/records/drill-report.js";
import type { HistoryEntry } from "../data/keys/history-entry.js";
import type { KeySet } from "../data/keys/key-set.js";
import type { Advice } from "../engine/diagnosis/advice/advise.js";
import type { ConnectionHealth } from "../engine/observe/endpoint-health.js";
import type { HashComparison } from "../engine/observe/hashes.js";
import type { MergedArchive } from "./archive/archive-merge.js";
import type { Round } from "./backup/backup-round.js";
import type { Pruned } from "./backup/prune-backups.js";
import type { Certificates } from "./certs/certificate-rows.js";
import type { HeldLock } from "./run/locking.js";
import type { Journals } from "./run/journals.js";
import type * as job from "./types.js";

/**
 * Each call reads the cluster file, and opens and closes its own connections. Calls throw QuorateError, or
 * QuorateErrors with every problem of the file. Those that return a ChangeResult throw a ChangeError, which has that
 * result, when the plan is refused, the run fails or is interrupted, or the cluster is not healthy after it.
 */
export interface Cluster {
  /** What `up` would do. A refused plan is returned too. */
  plan(options?: job.Allowances): Promise<job.Planned>;
  /** Create or change the cluster as its file says, and check its health. */
  up(options?: job.UpOptions): Promise<job.ChangeResult>;
  /** End every member's process, or that of one `member`; the data is kept. */
  stop(options?: job.StopOptions): Promise<job.ChangeResult>;
  /** Remove everything except journals, snapshots, backups and their keys. Needs `name` or `confirm`. */
  destroy(options: job.DestroyOptions): Promise<job.ChangeResult>;
  /** Restart members one after the other, with the units that they have. */
  restart(options: job.RestartOptions): Promise<job.ChangeResult>;
  /** Change the version of etcd by a safe path, and write it into the cluster file. */
  upgrade(options: job.UpgradeOptions): Promise<job.ChangeResult>;
  /** Move a StatefulSet of Bitnami's chart to etcd's official image, or back. Needs `name` or `confirm`. */
  migrate(options: job.MigrateOptions): Promise<job.MigrateResult>;
  /** Whether an upgrade will work, whoever performs it. It changes nothing. An obstacle is a result, not an error. */
  checkUpgrade(options?: job.CheckUpgradeOptions): Promise<job.UpgradeCheck>;
  /** Apply the cluster file from before a run, and write it back. */
  undo(options?: job.UndoOptions): Promise<job.ChangeResult>;

  /** Check that every member can commit a proposal. An unhealthy cluster is a result, not an error. */
  health(options?: job.HealthOptions): Promise<ConnectionHealth>;
  /** Repeat that check until the signal is aborted. @returns the last result */
  watchHealth(options: job.WatchHealthOptions): Promise<ConnectionHealth>;
  /** The verdict on the cluster, what each host and member reports, and the state of the backups. */
  status(): Promise<job.Status>;
  /** Why the cluster is down or slow, with the evidence and the repair. It changes nothing, and takes some seconds. */
  doctor(options?: job.DoctorOptions): Promise<job.Examination>;
  /** Measure fdatasync on the hosts and the round trips between them, and propose settings. No member needs to run. */
  measure(options?: job.MeasureOptions): Promise<job.Measurement>;
  /** Problems and risks, each with what to do. */
  advise(): Promise<readonly Advice[]>;
  /** Compare the hash of every member's keys at one revision. */
  hashCheck(): Promise<HashComparison>;
  /** The newest lines of a member's log, at most 200. */
  logs(options: job.LogsOptions): Promise<readonly string[]>;
  /** Report those lines, and then each second the new ones, until the signal is aborted. */
  followLog(options: job.FollowLogOptions): Promise<void>;
  /** The text of each run's journal, for `parseJournal`. */
  journals(options?: job.JournalsOptions): Promise<Journals>;
  /** Who holds the cluster's lock, by host. */
  lockHolders(): Promise<readonly HeldLock[]>;
  /** Abort the run that holds the lock, and release the lock. @returns who held it */
  unlock(options?: job.UnlockOptions): Promise<readonly HeldLock[]>;

  /** Store a backup in every vault, prove it, and prune. Failures of single vaults and proofs are in `problems`. */
  backup(options?: job.BackupOptions): Promise<Round>;
  /** The catalogue, newest first, and what is due. */
  backups(): Promise<job.Backups>;
  /** Restore each copy of a backup into a throw-away etcd, and compare it with the manifest. */
  verify(options?: job.VerifyOptions): Promise<job.VerifyResult>;
  /** Let retention keep a backup, and give it a label that names it. */
  pin(options: job.PinOptions): Promise<job.Pinned>;
  /** End a pin. The backup stays until retention runs. */
  unpin(options: job.UnpinOptions): Promise<job.Pinned>;
  /** Copy the backups that a location lacks. Damaged sources and failed locations are in `problems`. */
  copyBackups(options?: job.CopyBackupsOptions): Promise<job.Copied>;
  /** Remove the backups that no rule of `backup.keep` keeps. */
  prune(options?: job.PruneOptions): Promise<Pruned>;
  /** Write the CAs and other files of kubeadm's control plane from a backup to a folder, in clear. */
  controlPlaneFiles(options: job.ControlPlaneFilesOptions): Promise<job.ControlPlaneFiles>;
  /** Store every change, until the signal is aborted or, with `once`, the archive has caught up. */
  archive(options?: job.FollowOptions): Promise<void>;
  /** The revisions that can be restored, and the lag of the archive. */
  archiveStatus(): Promise<job.ArchiveStatus>;
  /** Replay the archive up to a moment, and check the result in a throw-away etcd. */
  verifyArchive(options?: job.VerifyArchiveOptions): Promise<job.Replayed>;
  /** Merge the small segments of the archive. */
  mergeArchive(options?: job.JobOptions): Promise<MergedArchive>;

  /** Replace the cluster's data by that of a backup, or continue doing so. The old data is kept on the hosts. */
  restore(options?: job.RestoreOptions): Promise<job.RestoreResult>;
  /** Give up an unfinished restore, and return to the old data and units. */
  undoRestore(options?: job.ChangeOptions): Promise<job.ChangeResult>;
  /** Put the keys with a prefix back into the running cluster. */
  restoreKeys(options: job.RestoreKeysOptions | job.RestoreNamedKeysOptions): Promise<job.RestoreKeysResult>;
  /** Call `work` with the keys of a backup or of the running cluster. They can be read only until it ends. */
  readKeys<T>(options: job.ReadKeysOptions, work: (keys: KeySet) => Promise<T>): Promise<T>;
  /** Call `work` with the changes of one key, the oldest first. They can be read only until it ends. */
  readHistory<T>(
    options: job.KeyHistoryOptions,
    work: (history: AsyncIterable<HistoryEntry>) => Promise<T>,
  ): Promise<T>;
  /** Put the missing objects of one namespace of Kubernetes back into the running cluster. */
  restoreNamespace(options: job.RestoreNamespaceOptions): Promise<job.RestoreNamespaceResult>;
  /** Bytes, keys and revisions by prefix: of the running cluster, a backup or a file. */
  du(options?: job.DuOptions): Promise<job.Usage>;
  /** Watch for some time: writes by prefix, key and Kubernetes' writer, and requests by method. */
  activity(options: job.ActivityOptions): Promise<job.Activity>;
  /** Write a data folder for each member of a new cluster. Nothing is started. */
  restoreToFolder(options: job.RestoreBackupToFolderOptions): Promise<job.RestoredFolders>;
  /** Write keys into the running cluster, where they differ. */
  writeKeys(options: job.WriteKeysOptions): Promise<job.ChangeResult>;

  /**
   * Examine as `doctor` does, make the repairs that are safe, and examine again. What is left is in the result, as is
   * a repair that has failed. Needs `name` or `confirm` where writes may be lost.
   */
  fix(options?: job.FixOptions): Promise<job.FixResult>;
  /** Find out what is broken, and repair it. Needs `name` or `confirm` where writes may be lost. */
  recover(options?: job.RecoverOptions): Promise<job.RecoverResult>;
  /** Replace wrong or broken data of a member by that of the others, and compare the members' data. */
  rebuild(options: job.RebuildOptions): Promise<job.RebuildResult>;
  /**
   * Prepare a restore, a recovery or a rebuild, stage and start its data, and remove that again. No member stops, and no
   * key is written. An obstacle is a result, not an error.
   */
  rehearse(options?: job.RehearseOptions): Promise<job.Rehearsal>;
  /** The last rehearsal of each repair on this machine, newest first. */
  rehearsals(): Promise<readonly job.Rehearsal[]>;
  /** Remove superseded revisions. */
  compact(options?: job.CompactOptions): Promise<job.ChangeResult>;
  /** Defragment the members with much free space, one at a time. */
  defrag(options?: job.DefragOptions): Promise<job.ChangeResult>;
  /** Compact, defragment, and disarm the NOSPACE alarm. */
  recoverSpace(options?: job.RecoverSpaceOptions): Promise<job.RecoverSpaceResult>;
  /** Inflict one real fault while clients use the cluster, and judge what they got. Needs `name` or `confirm`. */
  drill(options: job.RunDrillOptions): Promise<job.DrillResult>;
  /** Every drill but lose-host, until one does not hold. That is a result, and is not thrown. */
  drillAll(options: job.DrillAllOptions): Promise<job.DrillAllResult>;
  /** The reports of this operator's drills, newest first. */
  drills(): Promise<readonly DrillReport[]>;

  /** The certificates on this machine, on the hosts, and as served. */
  certificates(): Promise<Certificates>;
  /** Issue a client certificate. */
  issueCertificate(options: job.IssueOptions): Promise<job.IssuedCertificate>;
  /** Write keys and signing requests for the members and for quorate's client. Existing keys are kept. */
  requestCertificates(options: job.RequestOptions): Promise<job.RequestedCertificates>;
  /** Renew the members' certificates that are due. Nothing is restarted. */
  renewCertificates(options?: job.RenewOptions): Promise<job.ChangeResult>;
  /** Revoke a certificate, and update every member's CRL. */
  revokeCertificate(options: job.RevokeOptions): Promise<job.ChangeResult>;
  /** Create a new CA, and change the members to it. */
  rotateCa(options?: job.RotateCaOptions): Promise<job.ChangeResult>;
  /** Write the CA and the members' certificates into the folder `out`, under cfssl's names. @returns their paths */
  exportCertificates(options: { readonly out: string }): Promise<readonly string[]>;

  /** Write the settings of kubeadm, kube-apiserver, flannel or Patroni, and a client certificate of its own. */
  exportClient(options: job.ClientExport): Promise<job.ExportedClient>;
  /** Stop reporting an exported client that is gone. Its certificate stays valid. @returns the names of the clients */
  forgetExport(options: job.ExportChoice): Promise<readonly string[]>;
  /** Write flannel's network configuration to etcd. A different one is overwritten only with `replace`. */
  writeFlannelNetwork(options?: job.FlannelNetworkOptions): Promise<job.ChangeResult>;

  /** Abort the calls that are going on, as their signals would, and wait for them. Later calls throw E_USAGE. */
  close(): Promise<void>;
}

/** What jobs report while they work. */
import type { DrillReport, LeftOutDrill } from "../adapters/records/drill-report.ts";
import type { Drill } from "../cluster-file/drill.ts";
import type { Spec } from "../cluster-file/spec.ts";
import type { Reached } from "../data/archive/events.ts";
import type { KeyDifference } from "../data/keys/differences.ts";
import type { NamespaceReport } from "../data/kubernetes/restore/restored-object.ts";
import type { Deletion, OpenKey } from "../data/undo/deletion-report.ts";
import type { RunEvent } from "../engine/apply/events.ts";
import type { SetAside } from "../engine/copies/set-aside.ts";
import type { NoRepair, Repair } from "../engine/diagnosis/repair.ts";
import type { Plan, Problem } from "../engine/plan/plan.ts";
import type { PreparedRestore } from "../engine/plan/restoration.ts";
import type { Person } from "../adapters/pki/authority.ts";
import type { Revocation } from "../adapters/pki/revoke.ts";
import type { SkippedKey } from "../data/coordination/live-writes.ts";
import type { Round } from "./backup/options.ts";
import type { HeldLock } from "./run/locking.ts";
import type { Survey } from "./run/survey/survey.ts";
import type { LastingRun, PastRun } from "./up/way-back.ts";
import type { Copy } from "./doctor/copy-before-repair.ts";
import type { History } from "./drill/history.ts";
import type { MigrationPlan, MigrationStep } from "./migrate/report.ts";
import type { PlannedRecovery } from "./recover/plan-recovery.ts";
import type { ChangeResult } from "./run/result.ts";
import type { Examination } from "./doctor/examination.ts";
import type { Instructions } from "../base/errors/remedy.ts";

/**
 * prepare: the snapshot of a restore is fetched and tried. transfer: a backup is read or written. files: a database on
 * this machine is. apply: a run.
 */
export type Phase = "prepare" | "transfer" | "files" | "apply";

/** Later releases may add types. */
export type JobEvent =
  /** The members are examined for a plan. hosts: those that are reached over SSH. */
  | { readonly type: "survey-started"; readonly hosts: readonly string[] }
  | { readonly type: "survey-ended" }
  /** A plan was made. It may be empty or refused. */
  | { readonly type: "planned"; readonly plan: Plan; readonly survey: Survey }
  /** The cluster changed between planning and applying. Nothing was done, and a new plan follows. */
  | { readonly type: "planning-again" }
  /** An event of the run, as the journal has it. */
  | { readonly type: "run"; readonly event: RunEvent }
  /** What became of the last plan. */
  | { readonly type: "result"; readonly result: ChangeResult }
  | { readonly type: "phase-started" | "phase-ended"; readonly phase: Phase }
  /** `done` and `total` are bytes. */
  | { readonly type: "progress"; readonly what: string; readonly done: number; readonly total: number | undefined }
  /** undo: the runs that are undone, and the texts of the cluster file. usersStay: the earlier one has no `auth`. */
  | {
      readonly type: "undoing";
      readonly undone: readonly PastRun[];
      /** The runs since then whose effects stay, such as a restore. Only their edits of the file are taken back. */
      readonly staying?: readonly (Omit<LastingRun, "remedy"> & Instructions)[];
      readonly present: string;
      readonly earlier: string;
      readonly usersStay: boolean;
    }
  /** restore on a machine without records: the cluster file was written from this backup. */
  | { readonly type: "file-inherited"; readonly backup: string }
  /** restore on a machine without records: the CA was written to this folder; undefined when the backup has none. */
  | { readonly type: "ca-inherited"; readonly spec: Spec; readonly folder: string | undefined }
  /** What the operator has to know about a snapshot file, such as writes that only its log has. */
  | { readonly type: "snapshot-notes"; readonly notes: readonly string[] }
  /** A backup was read, with its archive up to the requested moment. */
  | { readonly type: "moment-reached"; readonly reached: Reached }
  | { readonly type: "restore-chosen"; readonly spec: Spec; readonly restore: PreparedRestore }
  /** extra: the number of keys that only the cluster has, and that stay. */
  | {
      readonly type: "keys-compared";
      readonly differences: readonly KeyDifference[];
      readonly extra: number;
      /** These keys differ too, and are neither written nor deleted. */
      readonly skipped?: readonly SkippedKey[];
      /** The names of the locks and elections whose keys are written. */
      readonly locks?: readonly string[];
    }
  /** A snapshot in the records keeps etcd's history from the next compaction. */
  | { readonly type: "history-saved"; readonly path: string }
  /** The history of a key goes on without the backups, or without some of them. */
  | { readonly type: "backups-unread"; readonly why: string }
  /** These backups, the oldest first, may have further changes of a key. A history that names the first reads them. */
  | { readonly type: "backups-left-out"; readonly backups: readonly string[] }
  /** This backup has a revision of the wanted number, but the cluster does not continue it. */
  | { readonly type: "other-history"; readonly backup: string; readonly why: string; readonly isUsed: boolean }
  /** A restore of keys has an older source than etcd's history, as this deleted key shows; see `beforeDeletion`. */
  | { readonly type: "history-is-newer"; readonly key: string }
  /** An undo cannot tell which of several values these keys had last. The file has all of them in full. */
  | { readonly type: "possible-values"; readonly path: string; readonly keys: readonly OpenKey[] }
  /** deletions: the newest first. chosen: empty when the call ends for lack of a choice. unread: sources, and why. */
  | {
      readonly type: "deletions-found";
      readonly deletions: readonly Deletion[];
      readonly chosen: readonly Deletion[];
      readonly unread: readonly string[];
    }
  /** restoreNamespace: what the next plan does about each object. */
  | { readonly type: "namespace-compared"; readonly report: NamespaceReport }
  /** recover: one case. repairs: the number of cases that this call has repaired before. */
  | { readonly type: "diagnosed"; readonly recovery: PlannedRecovery; readonly repairs: number }
  /** rebuild: the data that is replaced may have writes that the others lack. */
  | { readonly type: "loss-found"; readonly setAside: readonly SetAside[] }
  /** recover: members that are gone have left the member list. snapshot: the path of the one from before. */
  | { readonly type: "members-removed"; readonly members: readonly string[]; readonly snapshot: string }
  /** fix: an examination, and what follows from it. repairs: the number of those that this call has made before. */
  | {
      readonly type: "examined";
      readonly examination: Examination;
      readonly repair: Repair | NoRepair;
      readonly repairs: number;
    }
  | { readonly type: "repair-started"; readonly repair: Repair }
  | { readonly type: "repair-ended"; readonly repair: Repair; readonly result: ChangeResult }
  /** fix: a snapshot was saved on this machine before a repair, or could not be. */
  | Copy
  /** A restore needs this key, so a copy belongs on another machine. */
  | { readonly type: "signing-key-created"; readonly path: string }
  /** No backup was taken, and the job is about to reject. `done` has what it has removed and copied all the same. */
  | { readonly type: "backup-failed"; readonly done: Round }
  /** isNew: false when an earlier rotation is continued. fileChanges: the edits of the cluster file, in sentences. */
  | { readonly type: "next-ca"; readonly isNew: boolean; readonly fileChanges?: readonly string[] }
  /** migrate: the plan, which may have obstacles, each thing that was done, and the reason of a long wait. */
  | { readonly type: "migration-planned"; readonly plan: MigrationPlan }
  | { readonly type: "migration-step"; readonly step: MigrationStep }
  | { readonly type: "migration-waits"; readonly why: string }
  /** One drill has ended. The history has every request of its clients; undefined when they did not start. */
  | { readonly type: "drilled"; readonly drill: DrillReport; readonly history: History | undefined }
  /** drillAll: these follow, unless their places cannot do them. effects: warnings of what they may set off. */
  | { readonly type: "drills-planned"; readonly drills: readonly Drill[]; readonly effects?: readonly Problem[] }
  | { readonly type: "drill-left-out"; readonly leftOut: LeftOutDrill }
  /** What is done about a drill that was killed. */
  | { readonly type: "finishing-drill"; readonly text: string }
  | { readonly type: "revoked"; readonly revocation: Revocation; readonly people?: readonly Person[] }
  | { readonly type: "lock-holders"; readonly holders: readonly HeldLock[] };

/** What a restore is to do: decided once, before it is planned. */
import type { Reverting } from "../copies/reverting.ts";
import { fenced } from "../../cluster-file/fence.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { invariant } from "../../base/errors/errors.ts";
import type { NewData, SalvagedFile } from "../../data/salvage/order.ts";
import type { UserDifference } from "../../data/salvage/user-differences.ts";
import type { Coordination } from "../../data/coordination/coordination.ts";
import type { DefinitionName } from "../../data/coordination/definitions.ts";
import type { Facts } from "../observe/facts.ts";
import type { RestoreFolder } from "../observe/restore-folders.ts";
import { lowestRevision, restoreRecordPath, type RestorePhase, type RestoreRecord } from "../observe/restore-record.ts";
import type { RecordFile } from "../steps/note-restore.ts";
import { desiredOf, stateOwnerOf, type Desired } from "./desired.ts";
import type { Problem } from "./plan.ts";
import type { PlanRequest, Rule } from "./request.ts";

export interface Restoration {
  readonly record: RestoreRecord;
  /** The new database on this machine; undefined when a restore continues. */
  readonly snapshot:
    | {
        readonly file: string;
        readonly length: number;
        /** By member: the files of its new data. */
        readonly made?: Readonly<Record<string, readonly SalvagedFile[]>> | undefined;
      }
    | undefined;
  /** As in `NewData`. */
  readonly isSound?: boolean | undefined;
  /** Some host records that the members may serve: clients may have written since, so no data is replaced. */
  readonly isChecked: boolean;
  /** Whether the members first start where clients cannot reach them, and are checked there. */
  readonly fence: boolean;
  readonly skipHostChecks?: boolean | undefined;
  /** Only when the restore is undone: the members that it has changed, by name. */
  readonly undoing?: Readonly<Record<string, Undoing>>;
  /** IDs of the clusters whose data may be moved aside. */
  readonly own: readonly string[];
  /** By member: its data folder, and that of its log if it is a separate one. */
  readonly folders: Readonly<Record<string, readonly RestoreFolder[]>>;
  /** Former members whose hosts cannot be reached. */
  readonly lost: readonly string[];
  /** Only for a cluster of kubeadm with hosts that are no nodes yet. */
  readonly newNodes?: NewNodes | undefined;
}

export interface NewNodes {
  /** The backup with the files of the control plane; undefined when there is none. */
  readonly backup: string | undefined;
  /** Those whose hosts have no manifest. */
  readonly members: readonly string[];
  readonly problems: readonly Problem[];
}

/** What undoing a restore does to one member. */
export interface Undoing {
  /** Where its old data is kept; empty when it had none. */
  readonly from: readonly string[];
  /** Its old process has never stopped. */
  readonly keepsRunning: boolean;
  /** It ran before the restore. */
  readonly starts: boolean;
  /** It served clients before the restore. */
  readonly served: boolean;
}

export interface PreparedRestore
  extends Pick<Restoration, "record" | "own">, Partial<Pick<Restoration, "snapshot" | "fence">> {
  /** The backups have changed this machine's records, so the survey from before is out of date. */
  readonly hasNewRecords?: true;
  /** Absent when a restore continues. */
  readonly newData?: NewData | undefined;
  /** Milliseconds that the restore into a throw-away etcd took, or the test restore; absent when a restore continues. */
  readonly measuredMs?: number;
  /** What the runtime of the members adds to a stop and a start. The time of a control plane is not estimated. */
  readonly restartMs?: number;
  /** A restore continues, and its data may serve clients already. So no data is replaced. */
  readonly isInPlace?: boolean | undefined;
  /** The members that get another peer URL than the backup lists for them. */
  readonly changedPeerUrls?: readonly ChangedPeerUrl[] | undefined;
  /** What becomes of the keys of the v2 API, in words. */
  readonly v2Outcome?: string | undefined;
  /** What becomes of leaders, locks and leases; absent when a restore continues. */
  readonly coordination?: Coordination | undefined;
  /** The keys of Patroni whose present values the new data relies on, and a digest of these values. */
  readonly definitionsRead?: { readonly names: readonly DefinitionName[]; readonly digest: string } | undefined;
  /** The flags that name the restored data to `quorate keys restore`. */
  readonly sourceWords?: readonly string[] | undefined;
  /** Absent when it is as in the restored data, and nothing says that it should be otherwise. */
  readonly auth?: AuthOutcome | undefined;
  /** Absent when no known user or role differs from those of the restored data. */
  readonly users?: RestoredUsers | undefined;
  /** The auth revision of the running cluster, if the new data has its users. */
  readonly servedAuthRevision?: bigint | undefined;
  readonly hasLater?: boolean | undefined;
  /** The revision of the old cluster; absent when no member serves. */
  readonly oldRevision?: bigint | undefined;
  /** What the members that serve lose; absent when a restore continues. */
  readonly reverting?: Reverting | undefined;
}

/**
 * What becomes of authentication. It is on with the users of the cluster file or of the present cluster. Or it is off:
 * as the file says, as the operator has accepted, or because nothing is left that knows of a later state.
 */
export type AuthOutcome = "file-users" | "present-users" | "off-by-file" | "off-accepted" | "off-unknown";

export interface RestoredUsers {
  /** records: the backup's, amended by the records and the cluster file. */
  readonly source: NonNullable<RestoreRecord["users"]> | "records";
  /** What has shown the present ones, such as "m1". */
  readonly witness: string | undefined;
  /** From the backup's to the latest known ones, which only the source "backup" gives up. */
  readonly differences: readonly UserDifference[];
  /** As `RestoreRecord.unsetPasswords`. */
  readonly unset: readonly string[];
}

export interface ChangedPeerUrl {
  readonly member: string;
  readonly inBackup: readonly string[];
  readonly restored: string;
}

/** The cluster that is there when a restore has ended, or was undone. */
export interface RestoreResult {
  readonly clusterId: string;
  /** The lowest revision (decimal) that it may have. */
  readonly bumpedTo: string;
  /** Only when the restore is undone: what each changed member had before. */
  readonly undoing?: Restoration["undoing"];
}

export function resultOf(restoration: Restoration | undefined): RestoreResult | undefined {
  if (restoration === undefined) return undefined;
  const { record, undoing } = restoration;
  if (undoing !== undefined) return { clusterId: record.replaces, bumpedTo: "0", undoing };
  return { clusterId: record.clusterId, bumpedTo: String(lowestRevision(record)) };
}

export function restorationOf({ restoration }: PlanRequest): Restoration {
  invariant(restoration !== undefined, "a restore is planned without its survey");
  return restoration;
}

/** The members whose hosts record this phase of the restore; undefined: no unfinished one. */
export const membersAt = (request: PlanRequest, now: Facts, phase: RestorePhase | undefined): MemberSpec[] =>
  request.spec.members.filter(({ name }) => {
    const { restore } = now.members[name] ?? {};
    return (restore?.token === restorationOf(request).record.token ? restore.phase : undefined) === phase;
  });

/** Once a host records that clients may return, they may write, so such a rule never applies again. */
export function unlessChecked(rule: Rule): Rule {
  return (request, now) => (isChecked(request, now) ? undefined : rule(request, now));
}

const isChecked = (request: PlanRequest, now: Facts): boolean =>
  restorationOf(request).isChecked ||
  now.found?.restored !== undefined ||
  membersAt(request, now, "checked").length > 0;

/** With this check, members that start together wait for each other's hashes, seven seconds per member. */
export const startCheck = "experimental-initial-corrupt-check";

/** Without etcd's own check, unless the cluster file sets it. */
export function withoutStartCheck(spec: Spec): Spec {
  if (/initial-?corrupt-?check/i.test(JSON.stringify(spec.etcd.settings))) return spec;
  return { ...spec, etcd: { ...spec.etcd, settings: { ...spec.etcd.settings, [startCheck]: "false" } } };
}

export const behindFence = (spec: Spec): Spec => fenced(withoutStartCheck(spec));

/**
 * The unit for a start at which no peer could answer etcd's check: all members start at once, or there is only one.
 * That check has no effect after the start, so the process reports the configuration of the usual unit, which replaces
 * this one without a restart.
 */
export function forUncheckedStart(spec: Spec, member: MemberSpec, version: string, arch: string): Desired {
  const usual = desiredOf(spec, member, version, arch);
  const { unit, config } = desiredOf(withoutStartCheck(spec), member, version, arch);
  return { ...usual, unit: { ...unit, text: unit.text.replaceAll(config, usual.config) } };
}

export const recordFile = (request: PlanRequest, member: MemberSpec, phase: RestorePhase): RecordFile => ({
  ...{ path: restoreRecordPath(member), record: { ...restorationOf(request).record, phase } },
  ...stateOwnerOf(request.spec),
});

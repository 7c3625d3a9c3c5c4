/** What a restore is to do: decided once, before it is planned. */
import { fenced } from "../cluster-file/fence.js";
import type { MemberSpec, Spec } from "../cluster-file/spec.js";
import { invariant } from "../errors/errors.js";
import type { RaftSnapshotFile } from "../host/action.js";
import type { Reachable } from "../host/host.js";
import type { Facts } from "../observe/facts.js";
import { restoreRecordPath, type RestorePhase, type RestoreRecord } from "../observe/restore-record.js";
import type { RecordFile } from "../steps/note-restore.js";
import { stateOwnerOf } from "./desired.js";
import type { PlanRequest } from "./request.js";

export interface Restoration {
  readonly record: RestoreRecord;
  /** The checked file on this machine, and the bump (decimal) that it still needs; undefined when a restore continues. */
  readonly snapshot:
    | {
        readonly file: string;
        readonly length: number;
        readonly bump: string;
        readonly raftSnapshot?: RaftSnapshotFile | undefined;
      }
    | undefined;
  /** Some host records that the members were checked: clients may have written since, so no data is replaced. */
  readonly isChecked: boolean;
  /** Whether clients are kept out until then. */
  readonly fence: boolean;
  /** IDs of the clusters whose data may be moved aside. */
  readonly own: readonly string[];
  /** By member: its data folder, and that of its log if it is a separate one. */
  readonly folders: Readonly<Record<string, readonly RestoreFolder[]>>;
  /** Former members whose hosts cannot be reached. */
  readonly lost: readonly string[];
}

export interface PreparedRestore extends Pick<Restoration, "record" | "own">, Partial<Pick<Restoration, "snapshot">> {
  /** Milliseconds that the restore into a throw-away etcd took; absent when a restore continues. */
  readonly measuredMs?: number;
  /** What becomes of the keys of the v2 API, in words. */
  readonly v2Outcome?: string | undefined;
  readonly hasLater?: boolean | undefined;
  /** The revision of the old cluster; absent when no member serves. */
  readonly oldRevision?: bigint | undefined;
}

export type RestoreFolder = Readonly<Record<"path" | "staged" | "aside", string>>;

/** New and old data stay on the disk of the data: beside its real folder, or inside if that is a mount point. */
export function restoreFolders({ paths }: MemberSpec, host: Reachable | undefined, token: string): RestoreFolder[] {
  const of = (folder: string, path: string): RestoreFolder => {
    const disk = host?.stats[folder] === undefined ? undefined : host.disks[folder];
    const stem = disk !== undefined && disk.real === disk.mount ? `${disk.real}/member` : (disk?.real ?? folder);
    return { path, staged: `${stem}.aside-staged`, aside: `${stem}.aside-${token}` };
  };
  return [of(paths.data, paths.data), ...(paths.wal === undefined ? [] : [of(paths.wal, paths.walDir ?? paths.wal)])];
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

export const isChecked = (request: PlanRequest, now: Facts): boolean =>
  restorationOf(request).isChecked || now.found?.restored !== undefined;

/** With this check, members that start together wait for each other's hashes, seven seconds per member. */
export const startCheck = "experimental-initial-corrupt-check";

/** The spec with which the members run until quorate has compared their hashes. */
export const specUntilChecked = (request: PlanRequest): Spec =>
  restorationOf(request).fence ? behindFence(request.spec) : request.spec;

/** Fenced, and without etcd's own check unless the cluster file sets it. */
export function behindFence(spec: Spec): Spec {
  const isSet = /initial-?corrupt-?check/i.test(JSON.stringify(spec.etcd.settings));
  const settings = { ...spec.etcd.settings, ...(!isSet && { [startCheck]: "false" }) };
  return fenced({ ...spec, etcd: { ...spec.etcd, settings } });
}

export const recordFile = (request: PlanRequest, member: MemberSpec, phase: RestorePhase): RecordFile => ({
  ...{ path: restoreRecordPath(member), record: { ...restorationOf(request).record, phase } },
  ...stateOwnerOf(request.spec),
});

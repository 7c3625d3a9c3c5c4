/** How far each member's copy of the data goes. */
import type { MemberEvidence } from "../evidence/cluster-evidence.ts";
import type { FilesEvidence } from "../evidence/data-evidence.ts";
import { eventsOfLastRun, lastEvent } from "./log-events.ts";

export interface Reach {
  readonly revision: number;
  /** false: its log has later entries, which may be writes. */
  readonly isExact: boolean;
}

export function revisionOf({ api, data }: MemberEvidence): Reach | undefined {
  if (api?.state === "serving") return { revision: api.revision, isExact: true };
  const files = data?.files;
  if (files?.database === undefined) return undefined;
  const { revision, appliedIndex } = files.database;
  return { revision, isExact: files.damage === undefined && files.commitIndex <= appliedIndex };
}

/** etcd says that a member "has already been bootstrapped" only when it finds no data. */
export function isEmpty(member: MemberEvidence): boolean {
  const { data } = member;
  if (data?.content === "absent" || data?.content === "empty") return true;
  const reach = revisionOf(member);
  if (reach === undefined) return eventsOfLastRun(member, "data-missing").length > 0;
  const hasLog = data?.files?.damage?.part !== "no-log";
  return reach.revision <= 1 && (reach.isExact || !hasLog);
}

/** Its database is of no use, or has less, and etcd can make a new one from the WAL alone. */
export function isRebuiltFromWal({ damage, database, hasEveryWrite, wal, commitIndex }: FilesEvidence): boolean {
  if (damage === undefined || damage.part === "log") return false;
  if (hasEveryWrite) return true;
  return wal?.beginsWithCluster === true && wal.end !== "damaged" && (database?.appliedIndex ?? 0) < commitIndex;
}

export const hasForceFlag = ({ settings }: MemberEvidence): boolean => settings?.["force-new-cluster"] === "true";

export const wasForced = (member: MemberEvidence): boolean => lastEvent(member, "forced") !== undefined;

/** How near the database files are to their quota. */
import { size } from "../../../../base/files/size-text.ts";
import type { StatusEvidence } from "../../evidence/api-evidence.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import { latestValue } from "../metrics.ts";

export interface Database {
  readonly member: MemberEvidence;
  readonly status: StatusEvidence;
  /** Absent when it is unknown, or there is no limit. */
  readonly quotaBytes: number | undefined;
}

/** The fullest database of a cluster that has reached its quota, or is near it. */
export interface Fullness extends Database {
  /** The members whose files are as full. */
  readonly members: readonly string[];
  readonly isAlarmed: boolean;
}

/** As in `advise`. */
const nearShare = 0.8;
/** etcd raises the alarm when the file and one request exceed the quota. This is its default limit of a request. */
const requestBytes = 1.5 * 2 ** 20;

export function databasesOf({ members }: ClusterEvidence): Database[] {
  return members.flatMap((member): Database[] => {
    if (member.api?.state !== "serving") return [];
    const quotas = [
      member.api.quotaBytes,
      latestValue(member.metrics, "etcd_server_quota_backend_bytes"),
      Number(member.settings?.["quota-backend-bytes"]),
    ];
    return [{ member, status: member.api, quotaBytes: quotas.find((bytes) => bytes !== undefined && bytes > 0) }];
  });
}

/** The IDs of the members that have raised this alarm. */
export function raisersOf(evidence: ClusterEvidence, alarm: "NOSPACE" | "CORRUPT"): string[] {
  const alarms = databasesOf(evidence).flatMap(({ status }) => status.alarms ?? []);
  return [...new Set(alarms.filter(({ kind }) => kind === alarm).map(({ memberId }) => memberId))];
}

const isNear = ({ status, quotaBytes }: Database): boolean =>
  quotaBytes !== undefined && status.databaseBytes > nearShare * quotaBytes;

export const hasRoom = (database: Database): boolean =>
  database.quotaBytes !== undefined &&
  !isNear(database) &&
  database.status.databaseBytes + requestBytes < database.quotaBytes;

/** @returns undefined when every file that was seen has room */
export function fullnessOf(evidence: ClusterEvidence): Fullness | undefined {
  const isAlarmed = raisersOf(evidence, "NOSPACE").length > 0;
  const full = databasesOf(evidence).filter((database) => (isAlarmed ? !hasRoom(database) : isNear(database)));
  const [fullest] = full.toSorted((a, b) => b.status.databaseBytes - a.status.databaseBytes);
  return fullest && { ...fullest, members: full.map(({ member }) => member.name), isAlarmed };
}

export const fillText = ({ status, quotaBytes }: Database): string =>
  quotaBytes === undefined ? size(status.databaseBytes) : `${size(status.databaseBytes)} of ${size(quotaBytes)}`;

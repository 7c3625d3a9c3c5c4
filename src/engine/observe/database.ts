/** The state of a member's database file: how much of it is free, and how near it is to its quota. */
import type { Connection } from "../../cluster-file/connection.ts";
import type { MemberStatus } from "../../adapters/etcd/cluster.ts";
import { parseSize } from "../../cluster-file/quantities.ts";
import type { EtcdSpec } from "../../cluster-file/spec.ts";
import type { TriState } from "./facts.ts";
import { misreportsQuota } from "./member-metrics.ts";
import { reachableHost, servingIn, type Observation } from "./observation.ts";

/** etcd's default quota in bytes (server/etcdserver DefaultQuotaBytes). */
const defaultQuota = 2n << 30n;

/** What a database file must exceed for defragmenting to be worth the pause. */
export interface DefragThreshold {
  /** The share of the file that is free, as a whole number. */
  readonly freePercent: number;
  /** The size of the file. It does not count when the quota is near. */
  readonly sizeBytes: number;
}

export const usualThreshold: DefragThreshold = { freePercent: 45, sizeBytes: 100 * 2 ** 20 };

/** Bytes that must be free on the disk of its data before quorate starts a member. */
export const dataRoom: number = 512 * 2 ** 20;

/** Two files of the write-ahead log, which etcd allocates at once. */
export const logBytes: number = 128 * 2 ** 20;

/**
 * Bytes that etcd needs to serve on new data, besides the database. It takes the files of the WAL at its start, also if
 * that fills the disk, so the database gets room for what the first of them can hold.
 */
export const roomToServe: number = logBytes + 64 * 2 ** 20;

/**
 * Each member gets the database and a WAL. Local members share one disk.
 * @param localMembers their number; undefined on a host
 * @returns bytes
 */
export const roomToRestore = (snapshotBytes: number, localMembers: number | undefined): number =>
  (localMembers ?? 1) * (snapshotBytes + roomToServe);

type Sizes = Pick<MemberStatus, "dbSize" | "dbSizeInUse" | "dbSizeQuota" | "version">;
type WithSettings = { readonly etcd: Pick<EtcdSpec, "settings"> };
type Asked = WithSettings | Connection;

/** The quota in bytes that these settings ask for; undefined when there is no limit. */
export function desiredQuotaOf({ etcd }: WithSettings): bigint | undefined {
  const asked = etcd.settings["quota-backend-bytes"];
  if (asked?.startsWith("-") === true) return undefined;
  const bytes = BigInt(parseSize(asked ?? "0") ?? 0);
  return bytes > 0n ? bytes : defaultQuota;
}

/**
 * Maximum size of a running member's database file in bytes; undefined when there is no limit. What the member reports
 * comes first, since an edit of the cluster file may not be applied yet. Without a cluster file no default is assumed,
 * so it is also undefined when the member does not report it.
 */
export function quotaOf(spec: Asked, status: Pick<Sizes, "dbSizeQuota" | "version">): bigint | undefined {
  if ("etcd" in spec && (status.dbSizeQuota === 0n || misreportsQuota(status))) return desiredQuotaOf(spec);
  return status.dbSizeQuota > 0n ? status.dbSizeQuota : undefined;
}

/** Much of the file is free, and either the file is large or the quota is near. */
export function isFragmented(spec: Asked, status: Sizes, threshold: DefragThreshold = usualThreshold): TriState {
  if (status.dbSize === 0n) return "unknown";
  const free = status.dbSize - status.dbSizeInUse;
  if (free * 100n <= status.dbSize * BigInt(threshold.freePercent)) return "no";
  const quota = quotaOf(spec, status);
  const near = quota !== undefined && status.dbSize * 100n > quota * 80n;
  return status.dbSize > BigInt(threshold.sizeBytes) || near ? "yes" : "no";
}

/** The data in use exceeds 80 per cent of the quota, so defragmenting helps only for a short time. */
export function isNearlyFull(spec: Asked, status: Sizes): boolean {
  const quota = quotaOf(spec, status);
  return quota !== undefined && status.dbSizeInUse * 100n > quota * 80n;
}

/** At most 10 per cent of the file is free, so defragmenting would gain little. */
export const isTight = ({ dbSize, dbSizeInUse }: Sizes): boolean => (dbSize - dbSizeInUse) * 10n <= dbSize;

/** etcd raises the NOSPACE alarm when the file, including its free pages, reaches the quota. */
export function isBelowQuota(spec: Asked, status: Sizes): TriState {
  if (status.dbSize === 0n || (!("etcd" in spec) && status.dbSizeQuota === 0n)) return "unknown";
  const quota = quotaOf(spec, status);
  return quota === undefined || status.dbSize < quota ? "yes" : "no";
}

/** The size of a member's database file, as its host or its API has told; 0 when neither has. */
export function databaseBytesOf(observation: Observation, name: string): number {
  const served = servingIn(observation.etcd).find((one) => one.name === name)?.status.dbSize;
  return reachableHost(observation, name)?.databaseBytes ?? Number(served ?? 0);
}

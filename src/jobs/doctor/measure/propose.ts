/** The timeouts and the quota that fit the measured hosts. Pure. */
import { size } from "../../../base/files/size-text.ts";
import { formatSize } from "../../../cluster-file/quantities.ts";
import type { Measurement, Proposal } from "./measurement.ts";

/** What one member has for its database. */
export interface Room {
  readonly name: string;
  readonly freeBytes: number;
  readonly memoryBytes: number;
  /** It may have data, for which a lower quota could be too low. */
  readonly hasData: boolean;
}

type Settings = Readonly<Record<string, string>>;
type Times = Pick<Measurement, "disks" | "roundTrips">;

/** etcd refuses an election timeout above 50 s. */
const longestHeartbeatMs = 5_000;
const stepMs = 50;

/**
 * A leader sends its next heartbeat only after it has synced its log, so the interval covers a sync and a round trip.
 * The election timeout is ten of these (etcd's guide to tuning). Longer times of the file stay.
 */
export function proposeTimeouts(settings: Settings, { disks, roundTrips }: Times): Proposal[] {
  const syncMs = Math.max(0, ...disks.map(({ p99Ms }) => p99Ms));
  const tripMs = Math.max(0, ...roundTrips.map(({ p50Ms }) => p50Ms));
  const neededMs = Math.min(longestHeartbeatMs, Math.ceil((syncMs + tripMs) / stepMs) * stepMs);
  const proposals: Proposal[] = [];
  if (neededMs > Number(settings["heartbeat-interval"] ?? 100)) {
    const why = `a sync takes up to ${Math.ceil(syncMs)} ms (p99), and a round trip ${Math.ceil(tripMs)} ms`;
    proposals.push({ setting: "heartbeat-interval", value: `${neededMs}ms`, why });
  }
  if (10 * neededMs > Number(settings["election-timeout"] ?? 1_000))
    proposals.push({ setting: "election-timeout", value: `${10 * neededMs}ms`, why: `ten times ${neededMs} ms` });
  return proposals;
}

const gibibyte = 2 ** 30;
const defaultQuota = 2 * gibibyte;
/** From the largest that etcd recommends. */
const quotas = [8, 4, 2, 1, 1 / 2, 1 / 4, 1 / 8].map((count) => count * gibibyte);
/** Five segments of the log, the open one and the next. */
const logBytes = 7 * 64_000_000;

/** The disk holds the database, a copy for defragmenting and a received snapshot. The database is mapped into memory. */
const mostFor = ({ freeBytes, memoryBytes }: Room): number => Math.min((freeBytes - logBytes) / 3, memoryBytes / 2);

/** The largest quota that every member has room for. One that the file sets stays, unless it is too large. */
export function proposeQuota(settings: Settings, rooms: readonly Room[]): Proposal[] {
  const [tightest] = rooms.toSorted((one, other) => mostFor(one) - mostFor(other));
  if (tightest === undefined) return [];
  const written = Number(settings["quota-backend-bytes"]) || undefined;
  const present = written ?? defaultQuota;
  const quota = quotas.find((bytes) => bytes <= mostFor(tightest)) ?? Math.min(...quotas);
  const isRaised = written === undefined && quota > present;
  const isLowered = present > mostFor(tightest) && quota < present && !rooms.some(({ hasData }) => hasData);
  if (!isRaised && !isLowered) return [];
  const has = `${tightest.name} has ${size(tightest.freeBytes)} free and ${size(tightest.memoryBytes)} of memory`;
  const why = `${has}; a database needs three times its size on disk, and twice in memory`;
  return [{ setting: "quota-backend-bytes", value: formatSize(quota), why }];
}

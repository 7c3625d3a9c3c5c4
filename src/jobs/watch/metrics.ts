/** The successive readings of the members' metrics, for the charts and for the judges. */
import {
  histogramOfInterval,
  quantileBounds,
  ratePerSecond,
  seriesOf,
  valueIn,
  type Labels,
} from "../../engine/diagnosis/judges/metrics.ts";
import type { MetricsEvidence, MetricsReading } from "../../engine/diagnosis/evidence/api-evidence.ts";
import { readMetrics } from "../doctor/sample.ts";
import type { ConnectionWorld } from "../../world/world.ts";
import type { MemberState, Speed } from "./api-state.ts";

export interface MetricsState {
  /** By name. A member whose last reading failed has no entry. */
  readonly members: ReadonlyMap<string, MemberReadings>;
}

interface MemberReadings {
  /** Of one process, oldest first. */
  readonly readings: readonly MetricsReading[];
  readonly speed: Speed;
}

/** etcd measures the round trip to a healthy peer only every 30 s, so two readings would often have none. */
const mostReadings = 4;
const roundTrip = "etcd_network_peer_round_trip_time_seconds";

export const isAnswering = ({ role }: MemberState): boolean => role !== "silent" && role !== "unknown";

export const withSpeed = (members: readonly MemberState[], read: MetricsState | undefined): (MemberState & Speed)[] =>
  members.map((one) => ({ ...one, ...(isAnswering(one) && read?.members.get(one.name)?.speed) }));

export async function observeMetrics(
  members: readonly MemberState[],
  { cluster, clock }: ConnectionWorld,
  before: MetricsState | undefined,
): Promise<MetricsState> {
  const read = members.filter(isAnswering).map(async ({ name, url, memberId }) => {
    const reading = (await readMetrics(cluster.member(url), memberId, clock))?.reading;
    if (reading === undefined) return [];
    const readings = withReading(before?.members.get(name)?.readings ?? [], reading);
    return [[name, { readings, speed: speedOf(readings) }] as const];
  });
  return { members: new Map((await Promise.all(read)).flat()) };
}

/** Counters start again with the process. */
export function withReading(earlier: readonly MetricsReading[], reading: MetricsReading): MetricsReading[] {
  const startOf = (one: MetricsReading): number => valueIn(one, "process_start_time_seconds") ?? 0;
  const ofProcess = earlier.filter((one) => Math.abs(startOf(one) - startOf(reading)) < 2 && one.at < reading.at);
  return [...ofProcess, reading].slice(-mostReadings);
}

export function lastTwo(readings: readonly MetricsReading[]): MetricsEvidence | undefined {
  const [first, second] = readings.slice(-2);
  return first && { first, second };
}

export function speedOf(readings: readonly MetricsReading[]): Speed {
  const latest = lastTwo(readings);
  if (latest?.second === undefined) return {};
  const longest: MetricsEvidence = { first: readings[0] ?? latest.first, second: latest.second };
  const peers = seriesOf(latest.second, `${roundTrip}_count`);
  const roundTrips = peers.flatMap(({ labels }) => percentileMs(longest, roundTrip, labels) ?? []);
  const rate = ratePerSecond(latest, "grpc_server_started_total");
  return {
    fsyncMs: percentileMs(latest, "etcd_disk_wal_fsync_duration_seconds"),
    commitMs: percentileMs(latest, "etcd_disk_backend_commit_duration_seconds"),
    peerMs: roundTrips.length === 0 ? undefined : Math.max(...roundTrips),
    requestRate: rate === undefined || rate < 0 ? undefined : Number(rate.toPrecision(3)),
  };
}

/** Beyond the last bucket, only its bound is known. */
function percentileMs(metrics: MetricsEvidence, name: string, labels?: Labels): number | undefined {
  const bounds = quantileBounds(histogramOfInterval(metrics, name, labels), 0.99);
  return bounds && Number((1000 * (bounds.atMost === Infinity ? bounds.above : bounds.atMost)).toPrecision(4));
}

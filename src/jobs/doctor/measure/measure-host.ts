/** Measures the disk and the network of one host. A host that fails is a part of the answer. */
import type { DiskTimes, Host, HostAction, RoundTrips } from "../../../adapters/host/host.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import type { Peer } from "../../../engine/observe/peer-routes.ts";
import { whyOf } from "../../connect/machines/why.ts";
import type { DiskMeasurement, MeasureFailure, Percentiles, RoundTripMeasurement } from "./measurement.ts";

/** The mean size of a write to the log of a Kubernetes cluster, which the usual test with fio takes too. */
export const writeBytes = 2_300;

/** etcd's FAQ asks for a 99th percentile below this. */
export const goodSyncMs = 10;

const writes = 500;
const diskSeconds = 5;
/** Each leaves a line in the log of a member that runs. */
const roundTrips = 9;

export async function measureDisk(host: Host, path: string): Promise<DiskMeasurement | MeasureFailure> {
  const found: DiskTimes[] = [];
  const answer = (times: DiskTimes): void => void found.push(times);
  const failure = await tried(host, {
    do: "measure-disk",
    path,
    writes,
    bytes: writeBytes,
    seconds: diskSeconds,
    answer,
  });
  const [times] = found;
  const percentiles = times && percentilesOf(times.tookMs);
  if (times === undefined || percentiles === undefined)
    return { of: host.name, why: failure ?? "its dd reports no times; that of coreutils does" };
  const { folder, fileSystem, isAllocated } = times;
  const aboveLimit = times.isOverloaded ? "unclear" : "slow";
  const bySpeed = percentiles.p99Ms < goodSyncMs ? "good" : aboveLimit;
  const verdict = ["tmpfs", "ramfs"].includes(fileSystem) ? "volatile" : bySpeed;
  return { name: host.name, folder, fileSystem, isAllocated, verdict, ...percentiles };
}

export async function measureRoundTrips(
  host: Host,
  peers: readonly Peer[],
): Promise<(RoundTripMeasurement | MeasureFailure)[]> {
  if (peers.length === 0) return [];
  let trips: readonly RoundTrips[] = [];
  const answer = (found: readonly RoundTrips[]): void => void (trips = found);
  const failure = await tried(host, { do: "measure-round-trips", targets: peers, count: roundTrips, answer });
  return peers.map(({ name: to }, index) => {
    const of = `${host.name} to ${to}`;
    const trip = trips[index] ?? { failure: failure ?? "no answer" };
    if ("failure" in trip) return { of, why: trip.failure };
    const percentiles = percentilesOf(trip.tookMs);
    return percentiles === undefined
      ? { of, why: "no answer" }
      : { from: host.name, to, method: trip.method, ...percentiles };
  });
}

/** @returns why it failed */
async function tried(host: Host, action: HostAction): Promise<string | undefined> {
  try {
    await host.act([action]);
    return undefined;
  } catch (error) {
    if (error instanceof QuorateError) return whyOf(error, host.name);
    throw error;
  }
}

/** To a microsecond. @returns undefined when there are no samples */
export function percentilesOf(tookMs: readonly number[]): Percentiles | undefined {
  if (tookMs.length === 0) return undefined;
  const sorted = tookMs.toSorted((one, other) => one - other);
  const at = (percent: number): number =>
    Math.round((sorted[Math.ceil((sorted.length * percent) / 100) - 1] ?? 0) * 1_000) / 1_000;
  return { samples: sorted.length, p50Ms: at(50), p90Ms: at(90), p99Ms: at(99), maxMs: at(100) };
}

/** The requests that members have received between two readings of their metrics. Pure. */
import type { MemberMetrics } from "../../../adapters/etcd/cluster.ts";
import type { Activity } from "./activity.ts";

export interface TwoReadings {
  readonly endpoint: string;
  readonly before: MemberMetrics | undefined;
  readonly after: MemberMetrics | undefined;
}

export function requestsBetween(all: readonly TwoReadings[]): Pick<Activity, "requests" | "counted" | "uncounted"> {
  const sums = new Map<string, number>();
  const counted: string[] = [];
  const uncounted: string[] = [];
  for (const { endpoint, before, after } of all) {
    const increases = before && after && increasesOf(before, after);
    (increases === undefined ? uncounted : counted).push(endpoint);
    for (const [method, count] of increases ?? []) sums.set(method, (sums.get(method) ?? 0) + count);
  }
  const requests = Array.from(sums, ([method, count]) => ({ method, count })).filter(({ count }) => count > 0);
  return { requests: requests.sort((one, other) => other.count - one.count), counted, uncounted };
}

/** @returns undefined when the member has restarted, or does not count requests */
function increasesOf(before: MemberMetrics, after: MemberMetrics): [method: string, count: number][] | undefined {
  const started = "process_start_time_seconds";
  const increases = [...after.values].flatMap(([series, value]): [string, number][] => {
    const method = /^grpc_server_started_total\{.*grpc_method="(\w+)"/.exec(series)?.[1];
    return method === undefined ? [] : [[method, value - (before.values.get(series) ?? 0)]];
  });
  const hasRestarted = before.values.get(started) !== after.values.get(started) || increases.some(([, by]) => by < 0);
  return hasRestarted || increases.length === 0 ? undefined : increases;
}

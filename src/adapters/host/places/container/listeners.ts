/** Says where a member listens inside its container, and how that is reached in a pod. Pure. */
import { isLoopback } from "../../../../cluster-file/address.ts";
import { addressIn, isAnyAddress } from "../../../../cluster-file/any-address.ts";
import { metricsListenersOf } from "../../../../cluster-file/metrics-urls.ts";
import type { WorkloadMember } from "../../../../cluster-file/workload.ts";
import type { Listener } from "./engine/way.ts";

export type PodRoute = "forward" | "relay" | "none";

export function listenersOf({ client, peer, settings }: WorkloadMember): Listener[] {
  const ofMetrics = metricsListenersOf(settings).map(addressIn);
  return [client, peer, ...ofMetrics.map(({ host, port }) => (isAnyAddress(host) ? { port } : { host, port }))];
}

/** Only the client port is worth a pod for the relay. The peer port is polled too often to go through it at all. */
export function podRouteTo(member: WorkloadMember, port: number): PodRoute {
  const isForwarded = ({ host }: Listener): boolean => host === undefined || isLoopback(host);
  if (listenersOf(member).some((one) => one.port === port && isForwarded(one))) return "forward";
  return port === member.peer.port || isForwarded(member.client) ? "none" : "relay";
}

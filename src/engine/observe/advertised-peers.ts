/**
 * A member that joins with an empty WAL knows no other member. It answers the leader at the URL that the leader
 * advertises in its requests, which comes from the leader's settings and not from the member list. Pure.
 */
import type { HostObservation } from "../../adapters/host/host.ts";
import { isAnyAddress } from "../../cluster-file/any-address.ts";
import { isQualifiedFormOf } from "../../cluster-file/flags/listed-peer-url.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { clusterTargetOf, hasPlace } from "../../cluster-file/target.ts";
import type { WorkloadMember } from "../../cluster-file/workload.ts";
import { startOf } from "./member-start.ts";

export const advertisingFlag = "initial-advertise-peer-urls";

/** Members that were not read are taken to be set up like the one that joins. */
export function hasUnadvertisedPeers(
  spec: Spec,
  hostOf: (member: string) => HostObservation | undefined,
  joiner: string,
): boolean {
  // For a workload, `misleadingContainers` decides.
  if (clusterTargetOf(spec).kind !== "machines") return false;
  const lacking = spec.members.filter((one) => advertisesLoopback(one, hostOf(one.name))).map(({ name }) => name);
  if (lacking.some((name) => name !== joiner)) return true;
  const areAllRead = spec.members.every((member) => hasPlace(spec, member));
  return lacking.length > 0 && !areAllRead;
}

/** The other members of a workload whose advertised URL is unknown, or a short name that may not resolve. */
export const misleadingContainers = ({ workload }: Spec, joiner: string): WorkloadMember[] =>
  (workload?.members ?? []).filter(({ name, peer, settings }) => {
    const advertised = settings[advertisingFlag];
    return name !== joiner && (advertised === undefined || isQualifiedFormOf(peer.urls[0], advertised));
  });

function advertisesLoopback(member: MemberSpec, host: HostObservation | undefined): boolean {
  const flags = startOf(member, host?.reach === "reachable" ? host : undefined)?.flags ?? {};
  const listened = flags["listen-peer-urls"]?.value.split(",")[0];
  if (listened === undefined || flags[advertisingFlag] !== undefined || !URL.canParse(listened)) return false;
  // For a listener on every address, etcd advertises that of the default route, with http.
  const { hostname, protocol } = new URL(listened);
  return !(isAnyAddress(hostname) && protocol === "http:");
}

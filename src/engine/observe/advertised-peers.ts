/**
 * A member that joins with an empty WAL knows no other member. It answers the leader at the URL that the leader
 * advertises in its requests, which comes from the leader's settings and not from the member list. Pure.
 */
import type { HostObservation } from "../../adapters/host/host.js";
import { isAnyAddress } from "../../cluster-file/any-address.js";
import { isQualifiedFormOf } from "../../cluster-file/flags/listed-peer-url.js";
import type { MemberSpec, Spec } from "../../cluster-file/spec.js";
import { clusterTargetOf, hasPlace } from "../../cluster-file/target.js";
import type { WorkloadMember } from "../../cluster-file/workload.js";
import { startOf } from "./member-start.js";

export const advertisingFlag = "initial-advertise-peer-urls";

export interface Unadvertised {
  /** The members whose settings lack the flag. */
  readonly members: readonly string[];
  /** false: this is the one that joins, and others were not read. Members are usually set up alike. */
  readonly mayLead: boolean;
}

/** @returns undefined when a member that joins with an empty WAL will find the leader */
export function unadvertisedPeers(
  spec: Spec,
  hostOf: (member: string) => HostObservation | undefined,
  joiner: string,
): Unadvertised | undefined {
  // In a workload, a script of the image may set the flag.
  if (clusterTargetOf(spec).kind !== "machines") return undefined;
  const lacking = spec.members.filter((one) => advertisesLoopback(one, hostOf(one.name))).map(({ name }) => name);
  const ofOthers = lacking.filter((name) => name !== joiner);
  if (ofOthers.length > 0) return { members: ofOthers, mayLead: true };
  const areAllRead = spec.members.every((member) => hasPlace(spec, member));
  return lacking.length === 0 || areAllRead ? undefined : { members: lacking, mayLead: false };
}

/** The other members of a workload that advertise a short name, which only they themselves may be able to resolve. */
export const advertisingShortNames = ({ workload }: Spec, joiner: string): WorkloadMember[] =>
  (workload?.members ?? []).filter(
    ({ name, peer, settings }) => name !== joiner && isQualifiedFormOf(peer.urls[0], settings[advertisingFlag] ?? ""),
  );

function advertisesLoopback(member: MemberSpec, host: HostObservation | undefined): boolean {
  const flags = startOf(member, host?.reach === "reachable" ? host : undefined)?.flags ?? {};
  const listened = flags["listen-peer-urls"]?.value.split(",")[0];
  if (listened === undefined || flags[advertisingFlag] !== undefined || !URL.canParse(listened)) return false;
  // For a listener on every address, etcd advertises that of the default route, with http.
  const { hostname, protocol } = new URL(listened);
  return !(isAnyAddress(hostname) && protocol === "http:");
}

/** The peer ports that a host dials. Pure. */
import { isAnyAddress, isLoopback } from "../../../cluster-file/address.ts";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.ts";
import type { Peer } from "../../../engine/observe/peer-routes.ts";
import { nameOf, valueOf, type DiscoveredMember } from "./discovered-member.ts";
import { urlsIn } from "../../../engine/observe/settings/urls.ts";
import { initialMembers } from "../../../cluster-file/flags/initial-cluster.ts";

/** Also those on the same machine. */
export const otherPeers = ({ members }: Spec, member: MemberSpec): Peer[] =>
  members
    .filter((other) => other !== member)
    .map(({ name, peer }) => ({ name, address: peer.address, port: peer.port }));

const peersAt = (name: string, urls: string | undefined): Peer[] =>
  urlsIn(urls)
    .filter(({ host }) => !isLoopback(host) && !isAnyAddress(host))
    .slice(0, 1)
    .map(({ host, port }) => ({ name, address: host, port }));

/** More than any cluster has; the flags come from a host. */
const mostPeers = 16;

/** The members that were found, and those that they were first started with. What a member says of itself wins. */
export function peersAmong(members: readonly DiscoveredMember[]): Peer[] {
  const own = members.flatMap((member) =>
    peersAt(nameOf(member), valueOf(member.flags, "initial-advertise-peer-urls")),
  );
  const initial = members
    .flatMap(({ flags }) => initialMembers(valueOf(flags, "initial-cluster")))
    .flatMap(({ name, peerUrls }) => peersAt(name, peerUrls.join(",")));
  const all = [...own, ...initial];
  return all.filter(({ name }, index) => all.findIndex((peer) => peer.name === name) === index).slice(0, mostPeers);
}

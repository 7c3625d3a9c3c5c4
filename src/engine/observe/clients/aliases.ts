/** What an endpoint means on the client's host: loopback, or another name or address of a member's host. Pure. */
import { isAnyAddress, isLoopback } from "../../../cluster-file/address.ts";
import { addressIn, isIpHost } from "../../../cluster-file/any-address.ts";
import type { EndpointAlias } from "../../../adapters/records/ledger.ts";
import type { HostAddresses } from "../../../adapters/host/host.ts";
import type { ListedClient } from "../../../cluster-file/clients/listed-client.ts";
import { everyone, type MemberSpec, type Spec } from "../../../cluster-file/spec.ts";
import { isDefined, settingOf } from "../member-start.ts";
import { reachableHost, type Observation } from "../observation.ts";

/** A client's host, as far as it decides what names and addresses mean. */
export interface Viewpoint {
  readonly client: ListedClient;
  readonly addresses: HostAddresses | undefined;
}

/** An endpoint may lack its scheme, or be no URL at all. */
export const hostsIn = (urls: readonly string[]): string[] =>
  urls.filter((url) => /^https?:/.test(url) && URL.canParse(url)).map((url) => addressIn(url).host);

export const hostsOfMember = ({ address, client, peer, earlierUrls = [] }: MemberSpec): string[] => [
  address,
  client.address,
  peer.address,
  ...hostsIn(earlierUrls),
];

function addressesOf(host: string, { addresses }: Viewpoint): readonly string[] {
  if (host === "localhost") return ["127.0.0.1", "::1"];
  return isIpHost(host) ? [host] : (addresses?.byName[host] ?? []);
}

const isOwn = (address: string, { addresses }: Viewpoint): boolean =>
  isLoopback(address) || isAnyAddress(address) || addresses?.own.includes(address) === true;

/** Behind NAT a host does not have its member's address, so the way by which quorate logs in counts too. */
export function isOnHostOf(member: MemberSpec, from: Viewpoint): boolean {
  const { host: ofClient } = from.client;
  const { host } = member;
  if (host.kind === "ssh" && ofClient.kind === "ssh" && host.host === ofClient.host && host.port === ofClient.port)
    return true;
  return hostsOfMember(member).some((name) => addressesOf(name, from).some((address) => isOwn(address, from)));
}

/** The URLs at which a member is configured to listen for clients, also while it or its host is down. */
export function listenUrlsOf(member: MemberSpec, observation: Pick<Observation, "hosts">): readonly string[] {
  const host = reachableHost(observation, member.name);
  if (host !== undefined && !isDefined(member, host)) return [];
  return settingOf(member, host, "listen-client-urls")?.split(",") ?? member.client.listen;
}

/** Whether a listener at this URL accepts connections to that address of its host, and that port. */
export function accepts(listenUrl: string, address: string, port: number): boolean {
  if (hostsIn([listenUrl]).length === 0) return false;
  const listener = addressIn(listenUrl);
  const bound = listener.host === "localhost" ? "127.0.0.1" : listener.host;
  return listener.port === port && (bound === address || isAnyAddress(bound));
}

/** @returns undefined unless the endpoint leads to exactly one member. A name for several members is a balancer. */
export function aliasAt(url: string, from: Viewpoint, spec: Spec, observation: Observation): EndpointAlias | undefined {
  const [host] = hostsIn([url]);
  if (host === undefined) return undefined;
  const { port } = addressIn(url);
  const matches = everyone(spec).flatMap((member): EndpointAlias[] => {
    const listens = listenUrlsOf(member, observation);
    const names = [...hostsOfMember(member), ...hostsIn(listens)];
    const { addresses = [] } = reachableHost(observation, member.name) ?? {};
    const known = [...addresses, ...names.flatMap((name) => addressesOf(name, from))];
    const address = addressesOf(host, from).find((one) => {
      const isOfMember = isOwn(one, from) ? isOnHostOf(member, from) : known.includes(one);
      return isOfMember && listens.some((listenUrl) => accepts(listenUrl, one, port));
    });
    return address === undefined ? [] : [{ url, member: member.name, address }];
  });
  return matches.length === 1 ? matches[0] : undefined;
}

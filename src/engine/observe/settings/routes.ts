/** At which URL a member on a machine is asked. The answer depends on where the question comes from. Pure. */
import type { PublishedPorts } from "../../../adapters/host/host.ts";
import { isAnyAddress, isLoopback } from "../../../cluster-file/address.ts";
import { isIpHost } from "../../../cluster-file/any-address.ts";
import type { Url } from "../../../cluster-file/resolve/endpoint.ts";
import type { Flags } from "../flags.ts";
import { advertisedUrls, boundUrls, dialable, urlsIn, writtenPeerUrl, type Listener } from "./urls.ts";

export interface MemberOnHost {
  readonly flags: Flags;
  /** The IP addresses of its host. */
  readonly addresses: readonly string[];
  /** Only for a container with a network of its own. Its address is known only while it runs. */
  readonly network?: { readonly address: string | undefined; readonly published: PublishedPorts } | undefined;
  /** Whether its certificate has this name. One that was not read may have any. */
  readonly hasName: (host: string) => boolean;
}

/** Where the member's own machine reaches a listener, best first. */
export function urlsFromOwnHost(member: MemberOnHost, listener: Listener): Url[] {
  const urls = member.network === undefined ? urlsOfProcess(member, listener) : urlsOfContainer(member, listener);
  return urls.filter(({ scheme }) => scheme === "http" || scheme === "https");
}

/** An advertised URL is in the certificate, but may also be that of a balancer or another machine. */
function urlsOfProcess({ flags, hasName }: MemberOnHost, listener: Listener): Url[] {
  const bound = boundUrls(flags, listener);
  const isBound = (url: Url): boolean =>
    bound.some(({ scheme, host, port }) => {
      const isSameHost = host === url.host || (isAnyAddress(host) && scheme === "https");
      return scheme === url.scheme && port === url.port && isSameHost;
    });
  const isCertified = ({ scheme, host }: Url): boolean => scheme !== "https" || hasName(host);
  const usual = [...advertisedUrls(flags, listener).filter(isBound), ...bound].map(onLoopbackIfAny);
  // etcd listens only on addresses, and its certificate may have only the names that it tells its peers and clients.
  const told = dialable([...advertisedUrls(flags, "peer"), ...advertisedUrls(flags, "client")]);
  const renamed = bound
    .filter((url) => !isLoopback(url.host) && !isCertified(url))
    .flatMap((url) => told.map(({ host }) => ({ ...url, host })));
  return [...[...usual, ...renamed].filter(isCertified), ...usual.filter((url) => !isCertified(url))];
}

const onLoopbackIfAny = (url: Url): Url => (isAnyAddress(url.host) ? { ...url, host: "127.0.0.1" } : url);

/** The host's own ports and loopback may be another etcd's, so only what leads into the container counts. */
function urlsOfContainer({ flags, addresses, network }: MemberOnHost, listener: Listener): Url[] {
  const advertised = dialable(advertisedUrls(flags, listener));
  const bound = boundUrls(flags, listener).filter(({ host }) => !isLoopback(host));
  const published = bound.flatMap(({ scheme, port }) => {
    const outside = network?.published[port];
    if (outside === undefined) return [];
    const isSame = (url: Url): boolean => url.scheme === scheme && url.port === outside.port;
    const named = advertised.filter((url) => isSame(url) && addresses.includes(url.host));
    // A certificate has the advertised address, but a port may be published on loopback alone.
    return [...(scheme === "https" ? named : []), { scheme, ...outside }];
  });
  const host = network?.address;
  const direct = host === undefined ? [] : bound.map((url) => ({ ...url, host }));
  return [...published, ...direct, ...advertised.filter((url) => !addresses.includes(url.host))];
}

/**
 * The client URL that tells it from the other members, also after a restart. So one on loopback comes last.
 * @param namedAs the host, as the operator has named it
 */
export function lastingClientUrl(member: MemberOnHost, namedAs: string): Url | undefined {
  const { flags, network } = member;
  // A container may get another address at each start.
  const reached = urlsFromOwnHost(member, "client").filter(({ host }) => host !== network?.address);
  const host = dialable(urlsIn(writtenPeerUrl(flags)))[0]?.host ?? advertisedAsOwn(member, namedAs);
  const atPeerAddress = boundUrls(flags, "client").flatMap((url) => {
    const port = network === undefined ? url.port : network.published[url.port]?.port;
    return host === undefined || port === undefined || !isAnyAddress(url.host) ? [] : [{ ...url, host, port }];
  });
  return [...dialable(reached), ...atPeerAddress, ...reached][0];
}

/** Of several advertised URLs one may be a balancer's, and so may an address that the host does not have. */
function advertisedAsOwn({ flags, addresses }: MemberOnHost, namedAs: string): string | undefined {
  const hosts = dialable(advertisedUrls(flags, "client")).map(({ host }) => host);
  const [onlyName] = hosts.length === 1 ? hosts.filter((host) => !isIpHost(host)) : [];
  return hosts.find((host) => addresses.includes(host)) ?? onlyName ?? addresses.find((one) => one === namedAs);
}

interface NamedMember {
  readonly flags: Flags;
  /** `machine` is set where quorate runs on that host itself. */
  readonly target: { readonly host: string; readonly machine?: string | undefined };
}

/** Where the operator's machine dials it without a tunnel. A listener on all addresses gets the host's name. */
export function askAt({ flags, target }: NamedMember): Url | undefined {
  const bound = boundUrls(flags, "client");
  const [best] = dialable([...advertisedUrls(flags, "client"), ...bound]);
  const open = bound.find(({ host }) => isAnyAddress(host));
  if (target.machine === undefined) return best ?? (open && { ...open, host: target.host });
  return best ?? (open && onLoopbackIfAny(open)) ?? bound.find(({ host }) => isLoopback(host));
}

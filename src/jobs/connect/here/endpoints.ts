/** Where a member of this machine is asked, and with which of its own files. Pure. */
import { isLoopback } from "../../../cluster-file/address.js";
import type { ConnectionRequest } from "../../../cluster-file/connection-to.js";
import { metricsListenersOf } from "../../../cluster-file/metrics-urls.js";
import type { Url } from "../../../cluster-file/resolve/endpoint.js";
import { urlsFromOwnHost } from "../../../engine/observe/settings/routes.js";
import { advertisedUrls, urlsIn, urlText } from "../../../engine/observe/settings/urls.js";
import { settingsOf } from "../../../engine/observe/settings/values.js";
import { valueOf, type DiscoveredMember } from "../discovery/discovered-member.js";
import type { FoundMember } from "../discovery/find-member.js";
import { clientCredentialsOf, onItsHost } from "../discovery/member-certificates.js";
import { peersAmong } from "../discovery/peers.js";

export type OwnEndpoints = Pick<
  ConnectionRequest,
  "ca" | "cert" | "key" | "endpoints" | "insecureSkipTlsVerify" | "metricsUrls"
>;

/**
 * @param canRead whether this user can read a file
 * @param recorded the client URLs of the other members, where a repair has recorded them
 */
export function endpointsOf(
  found: FoundMember,
  canRead: (path: string) => boolean,
  recorded: readonly string[] = [],
): OwnEndpoints {
  const { member } = found;
  const { isSelfMade = false, ...login } = clientCredentialsOf(member);
  const isReadable = Object.values(login).every((path) => path === undefined || canRead(path));
  const urls = urlsFromOwnHost(onItsHost(found), "client");
  const own = urls.find(({ scheme }) => isReadable || scheme === "http") ?? urls[0];
  if (own === undefined) return { endpoints: [] };
  const ofRecords = urlsIn(recorded.join(",")).filter(({ scheme }) => scheme === own.scheme);
  const others = isListening(found, own) ? [] : [...ofRecords, ...othersOf(member, own)];
  const endpoints = [...new Set([own, ...others].map(urlText))];
  const listeners = metricsListenersOf(settingsOf(member.flags));
  const metricsUrls =
    listeners.length === 0 ? undefined : listeners.map((url) => url.replace("//localhost:", "//127.0.0.1:"));
  if (own.scheme !== "https") return { endpoints, metricsUrls };
  // A connection that stays on this machine needs no proof of who answers.
  const staysHere = login.ca === undefined && endpoints.length === 1 && isLoopback(own.host);
  return { endpoints, metricsUrls, ...login, ...((staysHere || isSelfMade) && { insecureSkipTlsVerify: true }) };
}

const isListening = ({ member, observed }: FoundMember, { port }: Url): boolean =>
  member.process !== undefined &&
  (member.container?.ownNetwork !== undefined || observed.listeners.some((one) => one.port === port));

/** A member that is down cannot name the others. Those of its first start usually have the same client port. */
function othersOf(member: DiscoveredMember, own: Url): Url[] {
  const name = valueOf(member.flags, "name");
  const peers = peersAmong([member]);
  const ownAddress = peers.find((peer) => peer.name === name)?.address;
  const addresses = new Set(peers.map(({ address }) => address).filter((address) => address !== ownAddress));
  addresses.delete(own.host);
  const [{ scheme, port } = own] = advertisedUrls(member.flags, "client");
  return scheme === own.scheme ? [...addresses].map((host) => ({ scheme, host, port })) : [];
}

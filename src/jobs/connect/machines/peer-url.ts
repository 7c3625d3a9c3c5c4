/** The peer URL under which a member that was found is repaired. etcd's default is no setting of its owner. Pure. */
import { isLoopback } from "../../../cluster-file/address.ts";
import { isAnyAddress, isIpHost } from "../../../cluster-file/any-address.ts";
import type { MemberEntry, MemberList } from "../../../cluster-file/member-list.ts";
import type { Url } from "../../../cluster-file/resolve/endpoint.ts";
import { defaultPeerUrl } from "../../../engine/members/bootstrapped.ts";
import { dialable, urlsIn, urlText } from "../../../engine/observe/settings/urls.ts";
import type { Placed } from "./other-members.ts";

/** What a member's own host shows of it. */
export interface OwnAddresses {
  readonly name: string;
  /** The ID in its WAL. */
  readonly id: string | undefined;
  /** The peer URL that its owner has written. */
  readonly written: string | undefined;
  readonly settings: Readonly<Record<string, string>>;
  /** The IP addresses of its host. */
  readonly addresses: readonly string[];
}

export interface PeerUrlChoice extends Pick<Placed, "isSuccessor"> {
  /** undefined when no source has one. */
  readonly peerUrl: string | undefined;
}

/** @param lists the member list, and then those that may still have a member which a repair has removed from it */
export function peerUrlOf(own: OwnAddresses, lists: readonly MemberList[]): PeerUrlChoice {
  const { written } = own;
  const [list] = lists;
  const entries = lists.flatMap(({ members }) => members).filter(({ peerUrls }) => !peerUrls.includes(defaultPeerUrl));
  const named = entries.filter(({ id, name }) => name === own.name || (name === "" && id === (own.id ?? "")));
  const isOwn = (entry: MemberEntry): boolean => entry.id === (own.id ?? "") || !isOnOtherHost(entry, own);
  // Only a cluster's own data can still count a predecessor as a voter.
  const isOfData = list?.source === "answer" || list?.source === "data";
  const isSuccessor = isOfData && named.some((entry) => list.members.includes(entry) && !isOwn(entry));
  const [listed] = named.find(isOwn)?.peerUrls ?? [];
  if (written === undefined) return { peerUrl: listed ?? fromListeners(own), isSuccessor };
  // `etcdctl member update` moves a member, and etcd then ignores the URL in its settings.
  const isOutdated = listed !== undefined && leadsHere(listed, own) && isIpElsewhere(written, own);
  return { peerUrl: isOutdated ? listed : written, isSuccessor };
}

const urlsOf = ({ settings }: OwnAddresses, ...flags: readonly string[]): Url[] =>
  dialable(flags.flatMap((flag) => urlsIn(settings[flag])));

const hostIn = (url: string | undefined): string => urlsIn(url)[0]?.host ?? "";

function leadsHere(url: string, own: OwnAddresses): boolean {
  const hosts = urlsOf(own, "advertise-client-urls", "listen-peer-urls").map(({ host }) => host);
  return [...own.addresses, ...hosts].includes(hostIn(url));
}

const isIpElsewhere = (url: string, own: OwnAddresses): boolean => isIpHost(hostIn(url)) && !leadsHere(url, own);

function isOnOtherHost({ peerUrls, clientUrls = [] }: MemberEntry, own: OwnAddresses): boolean {
  if (peerUrls.some((url) => hostIn(url) === hostIn(own.written) || leadsHere(url, own))) return false;
  if (own.written !== undefined) return true;
  // Peers and clients may know one host under different names. A member publishes its client URLs at each start.
  const advertised = urlsOf(own, "advertise-client-urls");
  if (advertised.length === 0) return false;
  if (clientUrls.length > 0) return !advertised.every(({ host }) => clientUrls.some((url) => hostIn(url) === host));
  return peerUrls.every((url) => isIpHost(hostIn(url)));
}

/** Its peers can reach it at the port on which it listens for them, and at the host that it tells its clients. */
function fromListeners(own: OwnAddresses): string | undefined {
  const [listener] = urlsIn(own.settings["listen-peer-urls"]).filter(({ host }) => !isLoopback(host));
  const [advertised] = urlsOf(own, "advertise-client-urls");
  if (listener === undefined) return undefined;
  const isBesideClients = urlsOf(own, "listen-client-urls").some(({ host }) => host === listener.host);
  if (advertised !== undefined && (isAnyAddress(listener.host) || isBesideClients))
    return urlText({ ...listener, host: advertised.host });
  return isAnyAddress(listener.host) ? undefined : urlText(listener);
}

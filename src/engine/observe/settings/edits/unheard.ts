/** The URLs at which peers and clients dial a member, and at which it would not listen. Pure. */
import { isAnyAddress, isLoopback } from "../../../../cluster-file/address.ts";
import type { Url } from "../../../../cluster-file/resolve/endpoint.ts";
import { urlsIn, urlText } from "../urls.ts";
import type { Settings } from "../values.ts";
import type { ListedMember, Trial } from "./trial.ts";

export interface Unheard {
  readonly listener: "listen-client-urls" | "listen-peer-urls";
  readonly url: string;
}

type Surroundings = Pick<Trial, "addresses" | "listed">;

/** @param settings a listener that they lack is unknown */
export function unheardUrls(settings: Settings, entry: ListedMember | undefined, around: Surroundings): Unheard[] {
  const { addresses, listed = [] } = around;
  // An engine may lead one port to another.
  if (addresses === undefined) return [];
  const areUnheard = (text: string | undefined, listener: Unheard["listener"]): boolean => {
    const listeners = urlsIn(settings[listener]);
    const urls = urlsIn(text);
    const remote = urls.filter(({ host }) => !isLoopback(host));
    const dialled = remote.length > 0 ? remote : urls;
    return listeners.length > 0 && dialled.length > 0 && !dialled.some((url) => isHeard(url, listeners, addresses));
  };
  const unheard: Unheard[] = [];
  const ofClients = settings["advertise-client-urls"];
  if (areUnheard(ofClients, "listen-client-urls"))
    unheard.push({ listener: "listen-client-urls", url: first(ofClients) });
  const ofPeers = listed.length > 1 ? entry?.peerUrls.join() : undefined;
  const advertised = settings["initial-advertise-peer-urls"];
  // One that listens where it advertises has moved on purpose, and the member list has to follow.
  const hasMoved =
    urlsIn(advertised).some(({ host }) => !isLoopback(host)) && !areUnheard(advertised, "listen-peer-urls");
  if (areUnheard(ofPeers, "listen-peer-urls") && !hasMoved)
    unheard.push({ listener: "listen-peer-urls", url: first(ofPeers) });
  return unheard;
}

const first = (text: string | undefined): string => urlsIn(text).map(urlText)[0] ?? "";

/** A name, or an address that the host does not have, may lead to any of its addresses but loopback. */
function isHeard(url: Url, listeners: readonly Url[], addresses: readonly string[]): boolean {
  const covers = (host: string): boolean => {
    if (isAnyAddress(host) || isAnyAddress(url.host)) return true;
    if (isLoopback(host) || isLoopback(url.host)) return isLoopback(host) && isLoopback(url.host);
    return host === url.host || !addresses.includes(url.host);
  };
  return listeners.some(({ scheme, host, port }) => scheme === url.scheme && port === url.port && covers(host));
}

/** Compares the URLs at which a member listens with one at which it is dialled. Pure. */
import type { Remedy } from "../../../../base/errors/remedy.ts";
import { isIpHost } from "../../../../cluster-file/any-address.ts";
import { isInContainer, isInPod } from "../../../../platforms/signs.ts";
import { memberAt } from "../../../../platforms/site.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import { siteOf } from "../../site-of.ts";
import { placeOf, type Peer } from "./roster.ts";

export type UrlPart = "port" | "host" | "scheme";

const anyAddresses: readonly string[] = ["0.0.0.0", "::"];

const schemeOf = (url: string): string => url.slice(0, url.indexOf(":"));

export const listenersOf = ({ settings }: MemberEvidence, port: "peer" | "client"): string[] =>
  settings?.[`listen-${port}-urls`]?.split(",") ?? [];

/**
 * A name may resolve to any address, so of the hosts only IP addresses are compared.
 * @returns the part in which the nearest listener differs; undefined when one fits, or may
 */
export function unheardPart(url: string | undefined, listeners: readonly string[]): UrlPart | undefined {
  const dialled = placeOf(url);
  if (url === undefined || dialled === undefined) return undefined;
  if (listeners.length === 0 || listeners.some((listener) => placeOf(listener) === undefined)) return undefined;
  const atPort = listeners.filter((listener) => placeOf(listener)?.port === dialled.port);
  if (atPort.length === 0) return "port";
  const covers = (host = ""): boolean =>
    !isIpHost(dialled.host) || [...anyAddresses, dialled.host].includes(host === "localhost" ? "127.0.0.1" : host);
  const atAddress = atPort.filter((listener) => covers(placeOf(listener)?.host));
  if (!(atAddress.length > 0 ? atAddress : atPort).some((listener) => schemeOf(listener) === schemeOf(url)))
    return "scheme";
  return atAddress.length === 0 ? "host" : undefined;
}

/** An engine or a Service may lead one port to another. */
export function mayHaveMappedPorts(evidence: ClusterEvidence, name: string): boolean {
  const member = memberAt(siteOf(evidence), name);
  return isInContainer(member) || isInPod(member);
}

/** The change after which the member listens at its URL in the member list, and advertises that one. */
export function listenAsListed(evidence: ClusterEvidence, { name, url = "", seen }: Peer): Remedy {
  const members = [name];
  // A cluster file has addresses and ports in place of these flags.
  if (evidence.access.kind === "cluster-file")
    return { kind: "change-settings", members, change: `make it listen at ${url} again` };
  const advertised = seen.settings?.["initial-advertise-peer-urls"] ?? url;
  const listener = mayHaveMappedPorts(evidence, name) ? undefined : listenerFor(url, listenersOf(seen, "peer"));
  if (listener === undefined) {
    const flags = advertised === url ? "listen-peer-urls" : "listen-peer-urls and initial-advertise-peer-urls";
    return { kind: "change-settings", members, change: `make ${flags} fit ${url}` };
  }
  const flags = { "listen-peer-urls": listener, ...(advertised !== url && { "initial-advertise-peer-urls": url }) };
  return { kind: "set-flags", members, flags };
}

/** etcd listens only at IP addresses. @returns undefined where only the operator knows which listener is meant */
function listenerFor(url: string, listeners: readonly string[]): string | undefined {
  const listed = placeOf(url);
  const own = listeners.length === 1 ? placeOf(listeners[0]) : undefined;
  if (listed === undefined || own === undefined) return undefined;
  const host = isIpHost(listed.host) && !anyAddresses.includes(own.host) ? listed.host : own.host;
  return `${schemeOf(url)}://${host.includes(":") ? `[${host}]` : host}:${listed.port}`;
}

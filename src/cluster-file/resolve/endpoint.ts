/** One listener of a member: the URL that others dial, and the URLs that etcd binds. */
import { isAnyAddress, isIPv6, isLoopback, parseAddress, urlOf } from "../address.ts";
import type { Endpoint } from "../spec.ts";
import type { MemberEntry } from "./entries.ts";

export interface EndpointDefaults {
  readonly scheme: "http" | "https";
  /** The member's address, for an endpoint that has none of its own. */
  readonly address: string;
  readonly port: number;
  readonly kind: "client" | "peer";
}

export function resolveEndpoint(written: MemberEntry["client"], defaults: EndpointDefaults): Endpoint {
  const address = canonical(written?.address ?? defaults.address);
  const port = written?.port === undefined ? defaults.port : Number(written.port);
  const { scheme, kind } = defaults;
  const asked = written?.listen?.map((entry) => listenUrl(entry, scheme, port));
  const bound = asked ?? [urlOf(scheme, bindAddress(address), port)];
  const loopback = urlOf(scheme, isIPv6(bindAddress(address)) ? "::1" : "127.0.0.1", port);
  const reachesLoopback = bound.some((url) => isLocalUrl(url, port));
  const listen = kind === "peer" || reachesLoopback ? bound : [...bound, loopback];
  return { address, port, url: urlOf(scheme, address, port), listen: [...new Set(listen)] };
}

/** etcd binds only IP addresses, so a member with a host name listens on all addresses of its machine. */
function bindAddress(address: string): string {
  if (address === "localhost") return "127.0.0.1";
  return parseAddress(address).kind === "name" ? "0.0.0.0" : address;
}

/** An address gets the endpoint's scheme and port. A URL stays unchanged, except for a trailing slash. */
export function listenUrl(entry: string, scheme: "http" | "https", port: number): string {
  return entry.includes("://") ? entry.replace(/\/$/, "") : urlOf(scheme, canonical(entry), port);
}

function isLocalUrl(url: string, port: number): boolean {
  const parts = splitUrl(url);
  return parts !== undefined && parts.port === port && (isLoopback(parts.host) || isAnyAddress(parts.host));
}

/** `host` has no brackets; `port` is 0 when the URL has none. */
export interface Url {
  readonly scheme: string;
  readonly host: string;
  readonly port: number;
}

/** undefined when the text is not a URL. */
export function splitUrl(url: string): (Url & { readonly rest: string }) | undefined {
  const found = /^([a-z][a-z0-9+.-]*):\/\/(\[[^\]]*\]|[^:/?#]*)(?::(\d+))?(.*)$/i.exec(url);
  if (found === null) return undefined;
  const [, scheme = "", host = "", port = "0", rest = ""] = found;
  return { scheme: scheme.toLowerCase(), host: canonical(host), port: Number(port), rest };
}

/** The canonical spelling of an address. Invalid text stays unchanged, so that the rules report it. */
export function canonical(text: string): string {
  const address = parseAddress(text);
  return address.kind === "wrong" ? text : address.text;
}

/** The URLs that a member binds and advertises. Pure. */
import { isAnyAddress, isLoopback, parseAddress, urlOf } from "../../../cluster-file/address.ts";
import { initialPeerUrl, isQualifiedFormOf } from "../../../cluster-file/flags/listed-peer-url.ts";
import { splitUrl, type Url } from "../../../cluster-file/resolve/endpoint.ts";
import type { Flags } from "../flags.ts";

/** A mistyped address or port cannot be dialled, so its URL is left out. */
export const urlsIn = (text: string | undefined): Url[] =>
  (text ?? "")
    .split(",")
    .flatMap((each) => splitUrl(each.trim()) ?? [])
    .filter(
      (url) => url.host === "" || !url.scheme.startsWith("http") || URL.canParse(urlText(url).replace(/%\w+/, "")),
    );

/** etcd's defaults. */
export const usualUrls = {
  "listen-client-urls": "http://localhost:2379",
  "listen-peer-urls": "http://localhost:2380",
  "advertise-client-urls": "http://localhost:2379",
  "initial-advertise-peer-urls": "http://localhost:2380",
} as const;

export const listenerFlags = {
  client: { bound: "listen-client-urls", advertised: "advertise-client-urls" },
  peer: { bound: "listen-peer-urls", advertised: "initial-advertise-peer-urls" },
  /** Where this is set, the client port has only gRPC. */
  http: { bound: "listen-client-http-urls", advertised: "listen-client-http-urls" },
} as const;

export type Listener = keyof typeof listenerFlags;

export const advertisedUrls = (flags: Flags, listener: Listener): Url[] =>
  urlsIn(flags[listenerFlags[listener].advertised]?.value);

/** With etcd's default where none is set. */
export function boundUrls(flags: Flags, listener: Listener): Url[] {
  const usual = listener === "http" ? undefined : usualUrls[listenerFlags[listener].bound];
  return urlsIn(flags[listenerFlags[listener].bound]?.value ?? usual);
}

export const urlText = ({ scheme, host, port }: Url): string => urlOf(scheme, host, port);

/** URLs of metrics listeners, with an IP address for `localhost`, as the cluster file requires. */
export const metricsUrlsOf = (flags: Flags): string[] =>
  urlsIn(flags["listen-metrics-urls"]?.value).map((url) =>
    urlText({ ...url, host: url.host === "localhost" ? "127.0.0.1" : url.host }),
  );

/** The URLs that other machines can dial, in the same order. */
export const dialable = (urls: readonly Url[]): Url[] =>
  urls.filter(({ host }) => !isLoopback(host) && !isAnyAddress(host) && parseAddress(host).kind !== "wrong");

/**
 * The peer URL at which its settings have it listed. People remove these flags after the first start, and then only the
 * member list has it.
 */
export function writtenPeerUrl(flags: Flags): string | undefined {
  const [advertised] = advertisedUrls(flags, "peer").map(urlText);
  const entry = initialPeerUrl(flags["name"]?.value, flags["initial-cluster"]?.value);
  return entry !== undefined && isQualifiedFormOf(entry, advertised ?? "") ? entry : advertised;
}

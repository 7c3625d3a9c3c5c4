/** Where members serve their metrics when the client port has only gRPC, as with k3s. */
import { QuorateError } from "../base/errors/errors.ts";
import type { Connection } from "./connection.ts";

export const metricsUrlForms = "http://HOST:PORT or https://HOST:PORT";

export const isMetricsUrl = (text: string): boolean =>
  /^https?:\/\/[^\s/\\@?#,]+:\d+\/?$/.test(text) && URL.canParse(text);

/** @throws QuorateError E_USAGE */
export function demandMetricsUrls(urls: readonly string[]): void {
  const index = urls.findIndex((url) => !isMetricsUrl(url));
  if (index === -1) return;
  throw new QuorateError("E_USAGE", `metrics URL number ${index + 1} is not a URL with a port`, {
    next: `write it as ${metricsUrlForms}`,
  });
}

const hostOf = (url: string): string => new URL(url).hostname;
const isEveryAddress = (url: string): boolean => ["0.0.0.0", "[::]"].includes(hostOf(url));

/**
 * The URL with the host of the client URL, or else one for every address. Endpoints that share a host, as behind
 * port-forwards, need one URL each, in their order: the metrics of another member are worse than none.
 * @returns the client URL itself when no other fits
 */
export function metricsUrlAt({ members, metricsUrls = [] }: Connection, clientUrl: string): string {
  const host = hostOf(clientUrl);
  const endpoints = members.map(({ client }) => client.url).filter((url) => hostOf(url) === host);
  const ofHost = metricsUrls.filter((url) => hostOf(url) === host);
  if (endpoints.length > 0 && endpoints.length === ofHost.length)
    return ofHost[endpoints.indexOf(clientUrl)] ?? clientUrl;
  if (endpoints.some((url) => url !== clientUrl)) return clientUrl;
  const fitting = ofHost[0] ?? metricsUrls.find(isEveryAddress);
  return fitting === undefined ? clientUrl : underHostOf(clientUrl, fitting);
}

/**
 * Returns the listeners with a member's metrics, or none if its client port serves them.
 * @param settings its flags, without dashes
 */
export function metricsListenersOf(settings: Readonly<Record<string, string>> = {}): string[] {
  if (!settings["listen-client-http-urls"]) return [];
  return ["listen-metrics-urls", "listen-client-http-urls"]
    .flatMap((flag) => settings[flag]?.split(",") ?? [])
    .map((url) => url.trim())
    .filter(isMetricsUrl);
}

/** A listener is asked under the host of its member's client URL, which the certificate has. */
export const underHostOf = (clientUrl: string, listener: string): string =>
  Object.assign(new URL(listener), { hostname: hostOf(clientUrl) }).origin;

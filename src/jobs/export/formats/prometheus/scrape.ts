/** The configuration with which Prometheus scrapes the members and `quorate serve`. */
import type { MemberSpec, Spec } from "../../../../cluster-file/spec.ts";
import type { ClientIdentity } from "../../../../adapters/pki/authority.ts";

/** How Prometheus reaches `quorate serve`. Paths are those on the machine of Prometheus. */
export interface ServeTarget {
  /** An http or https URL. Default: `defaultServeUrl`. */
  readonly serve?: string | undefined;
  readonly serveTokenFile?: string | undefined;
  readonly serveCa?: string | undefined;
}

export const defaultServeUrl = "http://127.0.0.1:9379";

/** A metrics listener on the member's client address, since that port serves no keys; otherwise the client URL. */
export function metricsUrlOf({ client, metrics = [] }: MemberSpec): URL {
  const { hostname } = new URL(client.url);
  const listener = metrics
    .map((url) => new URL(url))
    .find((url) => [hostname, "0.0.0.0", "[::]"].includes(url.hostname));
  return new URL(listener === undefined ? client.url : `${listener.protocol}//${hostname}:${listener.port}`);
}

const schemeOf = ({ protocol }: URL): string => protocol.slice(0, -1);

/** @param tls paths of the client certificate; undefined when no member needs one */
export function scrapeConfig(
  spec: Spec,
  ruleFile: string,
  tls: ClientIdentity["files"] | undefined,
  { serve = defaultServeUrl, serveTokenFile, serveCa }: ServeTarget,
): object {
  const scheme = tls === undefined ? "http" : "https";
  const members = {
    // Names of jobs must be unique, and each cluster has a certificate of its own. The rules select by the label.
    job_name: `etcd-${spec.name}`,
    scheme,
    tls_config: tls && { ca_file: tls.ca, cert_file: tls.cert, key_file: tls.key },
    static_configs: spec.members.map((member) => {
      const url = metricsUrlOf(member);
      const other = schemeOf(url) !== scheme && { __scheme__: schemeOf(url) };
      return { targets: [url.host], labels: { job: "etcd", cluster: spec.name, member: member.name, ...other } };
    }),
  };
  const quorate = {
    job_name: "quorate",
    scheme: schemeOf(new URL(serve)),
    authorization: serveTokenFile && { credentials_file: serveTokenFile },
    tls_config: serveCa && { ca_file: serveCa },
    static_configs: [{ targets: [new URL(serve).host] }],
  };
  return {
    global: { scrape_interval: "15s", evaluation_interval: "15s" },
    rule_files: [ruleFile],
    scrape_configs: [members, quorate],
  };
}

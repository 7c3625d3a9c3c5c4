/** Reads and changes `etcd.external` in kubeadm's ClusterConfiguration, from which an upgrade writes the manifests. */
import { isMap, isScalar, isSeq, type YAMLMap } from "yaml";
import { parseYaml } from "../../../base/files/yaml.ts";
import type { Host } from "../../../adapters/host/host.ts";
import { invariant } from "../../../base/errors/errors.ts";
import { includesAll } from "../trusted-cas.ts";
import { isSameSet, tlsParts, urlsIn, type EtcdFlags } from "./etcd-flags.ts";

export const kubeadmConfigMap = { name: "kubeadm-config", entry: "ClusterConfiguration" } as const;

export const externalKeys = { ca: "caFile", cert: "certFile", key: "keyFile" } as const;

/** Every value stays text, so that it is written again as it was. */
const documentOf = (text: string): ReturnType<typeof parseYaml> => parseYaml(text, { schema: "failsafe" });

function listIn(external: YAMLMap, key: string): string[] {
  const list = external.get(key);
  return isSeq(list) ? list.items.filter((item) => isScalar(item)).flatMap(({ value }) => urlsIn(String(value))) : [];
}

/** @returns undefined when the configuration names no external etcd */
export function externalEtcdIn(configuration: string): EtcdFlags | undefined {
  const document = documentOf(configuration);
  const external = document.errors.length > 0 ? undefined : document.getIn(["etcd", "external"]);
  if (!isMap(external)) return undefined;
  const [ca, cert, key] = tlsParts
    .map((part) => external.get(externalKeys[part]))
    .map((path) => (typeof path === "string" && path !== "" ? path : undefined));
  return { endpoints: listIn(external, "endpoints"), ca, cert, key };
}

export function withExternalEtcd(configuration: string, flags: EtcdFlags): string {
  const document = documentOf(configuration);
  const external = document.getIn(["etcd", "external"]);
  invariant(isMap(external), "the configuration names an external etcd");
  if (external.has("httpEndpoints"))
    external.set("httpEndpoints", document.createNode(httpEndpointsFor(external, flags.endpoints)));
  external.set("endpoints", document.createNode(flags.endpoints));
  for (const part of tlsParts) if (flags[part] !== undefined) external.set(externalKeys[part], flags[part]);
  return document.toString({ indentSeq: false, lineWidth: 0 });
}

/** kubeadm 1.35 probes these. Those on the members' hosts follow the members, at their own port. */
function httpEndpointsFor(external: YAMLMap, endpoints: readonly string[]): readonly string[] {
  const present = listIn(external, "httpEndpoints");
  const before = listIn(external, "endpoints");
  if (isSameSet(present, before)) return endpoints;
  const hostOf = (url: string): string => (URL.canParse(url) ? new URL(url).hostname : url);
  const [model] = present;
  if (model === undefined || !includesAll(before.map(hostOf), present.map(hostOf))) return present;
  return endpoints.map((url) => model.replace(`//${hostOf(model)}`, `//${hostOf(url)}`));
}

/** @param server the URL of the node's own API server @throws QuorateError E_HOST_* */
export async function readClusterConfiguration(host: Host, server: string): Promise<string> {
  let text = "";
  await host.act([{ do: "read-config-map", server, ...kubeadmConfigMap, answer: (found) => (text = found) }]);
  return text;
}

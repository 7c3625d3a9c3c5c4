/** Finds out at which prefixes etcd has flannel's network, when a flannel uses another one than the cluster file. */
import { EtcdError } from "../../../adapters/etcd/cluster.ts";
import { jsonIn } from "../../../base/files/json.ts";
import { keysBelow } from "../../../cluster-file/clients/flannel.ts";
import { everyone } from "../../../cluster-file/spec.ts";
import type { HostSite } from "../../../world/upkeep-world.ts";
import type { ClientsObservation } from "./client-observation.ts";

const deadline = 2_000;

type Hosts = ClientsObservation["hosts"];

/** @returns undefined when no prefix is to change, or no member has answered */
export async function observeNamedNetwork(site: HostSite, hosts: Hosts): Promise<boolean | undefined> {
  const { flannelPrefix, isPrefixNamed = false } = site.spec.consumers;
  return isPrefixNamed && otherPrefixes(site, hosts).length > 0 ? hasNetwork(flannelPrefix, site) : undefined;
}

/** @returns the other prefixes in use that have a network; none without authentication, where no role needs them */
export async function observeOtherNetworks(site: HostSite, hosts: Hosts): Promise<string[]> {
  const prefixes = site.spec.auth?.enabled === true ? otherPrefixes(site, hosts) : [];
  const answers = await Promise.all(prefixes.map((prefix) => hasNetwork(prefix, site)));
  return prefixes.filter((_, index) => answers[index] === true);
}

function otherPrefixes({ spec }: HostSite, hosts: Hosts): string[] {
  const inUse = Object.values(hosts).flatMap((seen) => (seen.state === "unknown" ? [] : (seen.network?.prefix ?? [])));
  return [...new Set(inUse)].filter((prefix) => prefix !== spec.consumers.flannelPrefix);
}

async function hasNetwork(prefix: string, site: HostSite): Promise<boolean | undefined> {
  const key = `${keysBelow(prefix)}config`;
  const answers = await Promise.all(everyone(site.spec).map(({ client }) => hasNetworkAt(client.url, key, site)));
  return answers.find((answer) => answer !== undefined);
}

/** Other programs have a key `config` too, as Patroni does. */
async function hasNetworkAt(url: string, key: string, { world }: HostSite): Promise<boolean | undefined> {
  try {
    const { kv } = await world.cluster.member(url).keys();
    const [found] = (await kv.range(key, {}, { deadline })).kvs;
    const value = found && jsonIn(Buffer.from(found.value).toString());
    return typeof value === "object" && value !== null && ("Network" in value || "IPv6Network" in value);
  } catch (error) {
    if (error instanceof EtcdError) return undefined;
    throw error;
  }
}

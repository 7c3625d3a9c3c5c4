/** Finds out under which prefixes etcd has a network for flannel, when the cluster file names another than one in use. */
import { EtcdError } from "../../../adapters/etcd/cluster.js";
import { everyone } from "../../../cluster-file/spec.js";
import type { HostSite } from "../../../world/upkeep-world.js";
import type { ClientsObservation } from "./client-observation.js";

const deadline = 2_000;

/** @returns by prefix, whether its key `config` exists. A prefix is missing when no member has told that. */
export async function observeNetworks(
  site: HostSite,
  hosts: ClientsObservation["hosts"],
): Promise<ClientsObservation["networks"]> {
  const { flannelPrefix, isPrefixNamed = false } = site.spec.consumers;
  const inUse = Object.values(hosts).flatMap((seen) => (seen.state === "unknown" ? [] : (seen.network?.prefix ?? [])));
  const prefixes = [...new Set([flannelPrefix, ...inUse])];
  if (!isPrefixNamed || prefixes.length === 1) return undefined;
  const answers = await Promise.all(everyone(site.spec).map(({ client }) => networksAt(client.url, prefixes, site)));
  return answers.find((answer) => answer !== undefined);
}

async function networksAt(
  url: string,
  prefixes: readonly string[],
  { world }: HostSite,
): Promise<ClientsObservation["networks"]> {
  try {
    const { kv } = await world.cluster.member(url).keys();
    const networks: Record<string, boolean> = {};
    for (const prefix of prefixes) {
      const { count } = await kv.range(`${prefix}/config`, { countOnly: true }, { deadline });
      networks[prefix] = count > 0n;
    }
    return networks;
  } catch (error) {
    if (error instanceof EtcdError) return undefined;
    throw error;
  }
}

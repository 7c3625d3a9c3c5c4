/** Finds out whether etcd has flannel's network at the prefix of the cluster file, when a flannel uses another one. */
import { EtcdError } from "../../../adapters/etcd/cluster.js";
import { everyone } from "../../../cluster-file/spec.js";
import type { HostSite } from "../../../world/upkeep-world.js";
import type { ClientsObservation } from "./client-observation.js";

const deadline = 2_000;

/** @returns undefined when no prefix is to change, or no member has answered */
export async function observeNamedNetwork(
  site: HostSite,
  hosts: ClientsObservation["hosts"],
): Promise<boolean | undefined> {
  const { flannelPrefix, isPrefixNamed = false } = site.spec.consumers;
  const inUse = Object.values(hosts).flatMap((seen) => (seen.state === "unknown" ? [] : (seen.network?.prefix ?? [])));
  if (!isPrefixNamed || inUse.every((prefix) => prefix === flannelPrefix)) return undefined;
  const key = `${flannelPrefix}/config`;
  const answers = await Promise.all(everyone(site.spec).map(({ client }) => hasKey(client.url, key, site)));
  return answers.find((answer) => answer !== undefined);
}

async function hasKey(url: string, key: string, { world }: HostSite): Promise<boolean | undefined> {
  try {
    const { kv } = await world.cluster.member(url).keys();
    return (await kv.range(key, { countOnly: true }, { deadline })).count > 0n;
  } catch (error) {
    if (error instanceof EtcdError) return undefined;
    throw error;
  }
}

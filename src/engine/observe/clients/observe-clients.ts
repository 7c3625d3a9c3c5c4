/** Observes the hosts of all listed clients, and kubeadm's ConfigMap. */
import { QuorateError } from "../../../base/errors/errors.ts";
import { clientNamed } from "../../../cluster-file/clients/listed-client.ts";
import { everyone } from "../../../cluster-file/spec.ts";
import type { HostSite } from "../../../world/upkeep-world.ts";
import type { Observation } from "../observation.ts";
import type { ClientsObservation } from "./client-observation.ts";
import { externalEtcdIn, readClusterConfiguration } from "./external-etcd.ts";
import { listedClientsOf, observeClient } from "./observe-client.ts";
import { wouldOpenAllKeys } from "./first-flannel-key.ts";
import { observeNamedNetwork, observeOtherNetworks } from "./flannel-networks.ts";

/**
 * Never rejects because of a host.
 * @param earlier a host that did not answer then is not tried again
 * @returns the part of an observation; empty when the cluster file lists no clients
 */
export async function observeClients(
  site: HostSite,
  earlier?: ClientsObservation,
): Promise<Pick<Observation, "clients">> {
  const { spec, world } = site;
  if (spec.clients === undefined) return {};
  const [known, places, records] = await Promise.all([
    world.ledger.knownMembers(),
    world.ledger.places(),
    world.ledger.clients(),
  ]);
  const members = [...everyone(spec), ...known, ...places];
  const urls = members.flatMap(({ client, earlierUrls = [] }) => [client.url, ...earlierUrls]);
  // An alias means something only on its client's host.
  const recorded = records.flatMap(({ endpoints, aliases = [] }) =>
    endpoints.filter((url) => !aliases.some((alias) => alias.url === url)),
  );
  const memberUrls = [...new Set([...urls, ...recorded].flatMap(withBothSchemes))];
  const seen = await Promise.all(
    spec.clients.map(async (client) => {
      const before = earlier?.hosts[client.name];
      if (before?.state === "unknown") return [client.name, before] as const;
      return [client.name, await observeClient(client, site, memberUrls)] as const;
    }),
  );
  const hosts = Object.fromEntries(seen);
  const byName = Object.fromEntries(records.map((record) => [record.name, record]));
  const [external, hasNamedNetwork, flannelPrefixes, opensAll] = await Promise.all([
    observeExternal(site, hosts),
    observeNamedNetwork(site, hosts),
    observeOtherNetworks(site, hosts),
    wouldOpenAllKeys(site, { hosts, records: byName }),
  ]);
  const clients = { hosts, memberUrls, records: byName, external, hasNamedNetwork, flannelPrefixes };
  return { clients: { ...clients, ...(opensAll && { wouldOpenAllKeys: true }) } };
}

export const withBothSchemes = (url: string): string[] =>
  ["http:", "https:"].map((scheme) => url.replace(/^\w+:/, scheme));

/** Any ready API server can tell the ConfigMap, so the next one is asked when one fails. */
export async function observeExternal(
  { spec, world }: HostSite,
  hosts: ClientsObservation["hosts"],
): Promise<ClientsObservation["external"]> {
  let failure: { readonly why: string } | undefined;
  for (const [name, seen] of Object.entries(hosts)) {
    if (seen.state !== "started" || seen.server === undefined || seen.readiness.ready === "no") continue;
    try {
      const text = await readClusterConfiguration(listedClientsOf(world).hostOf(clientNamed(spec, name)), seen.server);
      return externalEtcdIn(text) ?? { why: "it names no external etcd" };
    } catch (error) {
      if (!(error instanceof QuorateError)) throw error;
      failure ??= { why: error.message };
    }
  }
  return failure;
}

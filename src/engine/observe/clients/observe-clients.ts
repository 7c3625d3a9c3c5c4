/** Observes the hosts of all listed clients, and kubeadm's ConfigMap. */
import { QuorateError } from "../../../base/errors/errors.js";
import { clientNamed } from "../../../cluster-file/clients/listed-client.js";
import { everyone } from "../../../cluster-file/spec.js";
import type { HostSite } from "../../../world/upkeep-world.js";
import type { Observation } from "../observation.js";
import type { ClientsObservation } from "./client-observation.js";
import { externalEtcdIn, readClusterConfiguration } from "./external-etcd.js";
import { listedClientsOf, observeClient } from "./observe-client.js";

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
  const [known, places, records = []] = await Promise.all([
    world.ledger.knownMembers(),
    world.ledger.places(),
    world.ledger.clients?.(),
  ]);
  const members = [...everyone(spec), ...known, ...places];
  const urls = members.flatMap(({ client, earlierUrls = [] }) => [client.url, ...earlierUrls]);
  const memberUrls = [...new Set([...urls, ...records.flatMap(({ endpoints }) => endpoints)].flatMap(withBothSchemes))];
  const seen = await Promise.all(
    spec.clients.map(async (client) => {
      const before = earlier?.hosts[client.name];
      if (before?.state === "unknown") return [client.name, before] as const;
      return [client.name, await observeClient(client, site, (url) => !memberUrls.includes(url))] as const;
    }),
  );
  const hosts = Object.fromEntries(seen);
  const byName = Object.fromEntries(records.map((record) => [record.name, record]));
  return { clients: { hosts, memberUrls, records: byName, external: await observeExternal(site, hosts) } };
}

export const withBothSchemes = (url: string): string[] =>
  ["http:", "https:"].map((scheme) => url.replace(/^\w+:/, scheme));

export async function observeExternal(
  { spec, world }: HostSite,
  hosts: ClientsObservation["hosts"],
): Promise<ClientsObservation["external"]> {
  const [ready] = Object.entries(hosts).flatMap(([name, seen]) =>
    seen.state === "started" && seen.server !== undefined && seen.readiness.ready !== "no"
      ? [{ client: clientNamed(spec, name), server: seen.server }]
      : [],
  );
  if (ready === undefined) return undefined;
  try {
    const text = await readClusterConfiguration(listedClientsOf(world).hostOf(ready.client), ready.server);
    return externalEtcdIn(text) ?? { why: "it names no external etcd" };
  } catch (error) {
    if (!(error instanceof QuorateError)) throw error;
    return { why: error.message };
  }
}

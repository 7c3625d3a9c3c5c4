/** The observation from which maintenance is planned without hosts: etcd's member list takes the place of the file. */
import type { Cluster, ListedMember } from "../../adapters/etcd/cluster.ts";
import type { Connection, MemberEndpoint } from "../../cluster-file/connection.ts";
import type { ConnectionWorld } from "../../world/world.ts";
import { healthDeadline } from "./health.ts";
import {
  servingIn,
  type EndpointObservation,
  type ListedObservation,
  type Observation,
  type ServingEndpoint,
} from "./observation.ts";
import { observeMembers } from "./observe-members.ts";
import { perMember } from "./observe.ts";
import { answersRead } from "./following.ts";

type Api = Pick<ConnectionWorld, "cluster" | "authority" | "clock">;

/** Never rejects because of a member. @param earlier its member list counts when no endpoint returns one */
export async function observeListed(
  connection: Connection,
  world: Api,
  earlier?: ListedObservation,
): Promise<ListedObservation> {
  // An endpoint that no longer leads to its member must not keep that member's name.
  const endpoints = connection.members.map(({ client }) => ({ name: client.url, client }));
  const seen = await observeMembers({ ...connection, members: endpoints }, world, earlier?.listed?.listing);
  const { listing, observation } = seen;
  const entries: Record<string, ListedMember> = {};
  const unmatched: Record<string, EndpointObservation> = {};
  const serving: (MemberEndpoint & { readonly endpoint: ServingEndpoint })[] = [];
  const etcd: Record<string, EndpointObservation> = {};
  const proxy = listing === undefined ? servingIn(observation.etcd).find(({ isProxy }) => isProxy) : undefined;
  for (const member of seen.connection.members) {
    const endpoint = observation.etcd[member.name];
    const entry =
      member.name === proxy?.name
        ? { id: proxy.status.memberId, name: "", peerUrls: [], clientUrls: [member.client.url], isLearner: false }
        : listing?.members.find(({ peerUrls }) => (peerUrls[0] ?? "") === member.peer?.url);
    if (entry !== undefined) entries[member.name] = entry;
    if (endpoint === undefined) continue;
    if (entry === undefined) unmatched[member.client.url] = endpoint;
    else etcd[member.name] = endpoint;
    if (entry !== undefined && endpoint.state === "serving") serving.push({ ...member, endpoint });
  }
  const [linked, reads] = await Promise.all([
    perMember(serving, ({ client, endpoint }) => withOwnLinks(world.cluster, client.url, endpoint)),
    perMember(serving, ({ client }) => answersRead(world.cluster, client.url)),
  ]);
  const reading = Object.keys(reads).filter((name) => reads[name]);
  return {
    ...observation,
    etcd: { ...etcd, ...linked },
    peers: peersOf(linked),
    listed: { listing, entries, reading, unmatched, ...(proxy && { isHidden: true }) },
  };
}

/** The voters that serve, each with its ID and the URL at which it has answered. Only these get requests. */
export const servingVoters = ({ etcd }: Observation): MemberEndpoint[] =>
  Object.entries(etcd).flatMap(([name, endpoint]) =>
    endpoint.state === "serving" && endpoint.url !== undefined && !endpoint.status.isLearner
      ? [{ name, client: { url: endpoint.url }, memberId: endpoint.status.memberId }]
      : [],
  );

/** Behind a balancer the metrics may be another member's, and a proxy has none. The connections are unknown then. */
async function withOwnLinks(cluster: Cluster, url: string, endpoint: ServingEndpoint): Promise<ServingEndpoint> {
  const hasNoLinks = endpoint.listing?.members.length === 1 || endpoint.isProxy === true;
  const links = hasNoLinks ? [] : ((await cluster.peerLinks(url, healthDeadline)) ?? []);
  const areOwn = links.length > 0 && links.every(({ from }) => from === endpoint.status.memberId);
  return { ...endpoint, url, links: areOwn ? links : undefined };
}

/** @returns undefined unless every member reports its connections */
function peersOf(serving: Readonly<Record<string, ServingEndpoint>>): Observation["peers"] {
  const peers: Record<string, readonly string[]> = {};
  for (const [name, { links }] of Object.entries(serving)) {
    if (links === undefined) return undefined;
    peers[name] = links.filter(({ active }) => active).map(({ to }) => to);
  }
  return peers;
}

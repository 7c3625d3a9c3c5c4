/** Observes all hosts and members in parallel: one round trip per host, one burst of requests per member. */
import { basename } from "node:path";
import { EtcdError, ifEtcdFails, isProxyListing, type Member } from "../../adapters/etcd/cluster.ts";
import type { HostQuestion, Reachable } from "../../adapters/host/host.ts";
import type { CrlCheck, CertificateCheck, InstalledSet } from "../../adapters/pki/authority.ts";
import { commonSkew } from "../../base/tls/clock-skew.ts";
import {
  needsRecordedClient,
  specBehind,
  type Connection,
  type MemberEndpoint,
} from "../../cluster-file/connection.ts";
import { everyone, everyPlace, type MemberSpec, type Spec } from "../../cluster-file/spec.ts";
import type { ConnectionWorld, World } from "../../world/world.ts";
import { mentionsAlarm, deadlineOf, healthDeadline } from "./health.ts";
import { observeAuth } from "./auth.ts";
import { endpointAfter } from "./failed-request.ts";
import { withLineage } from "./founded-anew.ts";
import { refuseNewerHostRecords } from "./host-records.ts";
import { skewsIn } from "./host-skews.ts";
import { readListing } from "./member-list.ts";
import { reachableHost, type EndpointObservation, type Observation } from "./observation.ts";
import { withSource } from "./observe-source.ts";
import { otherClientUrls, questionFor, trustPaths } from "./question.ts";
import { withFollowing } from "./following.ts";
import { installedSets } from "./member-tls.ts";

/**
 * @param versions releases to check on each host: the desired version, and those that the cluster may run now
 * @param more what to ask each host besides
 * @returns the observation; never rejects because of a host or a member, whose errors are part of it
 * @throws QuorateError E_RECORD_FORMAT when a newer quorate has written a record on a host
 */
export async function observe(
  spec: Spec,
  world: World,
  versions: readonly string[],
  more: Pick<HostQuestion, "streams"> = {},
): Promise<Observation> {
  const at = world.clock.now();
  const [hosts, etcd] = await Promise.all([
    perMember(everyPlace(spec), (member) =>
      world.host(member.name).observe({ ...questionFor(spec, member, versions), ...more }),
    ),
    observeLinkedEndpoints(spec, world),
  ]);
  const observation = await completed(spec, world, { at, hosts, etcd });
  return { ...observation, peers: peersIn(spec, observation.etcd) };
}

/** The members' answers with their connections. They need nothing of the hosts, so they can be read meanwhile. */
export async function observeLinkedEndpoints(spec: Spec, world: World): Promise<Observation["etcd"]> {
  return linked(spec, world, await observeEndpoints(spec, world));
}

/** Adds certificates, members at other addresses, missing connections, users and roles to the first answers. */
export async function completed(
  spec: Spec,
  world: World,
  answered: Pick<Observation, "at" | "hosts" | "etcd">,
): Promise<Observation> {
  refuseNewerHostRecords(spec, answered);
  const hosts = Object.fromEntries(
    await Promise.all(
      Object.entries(answered.hosts).map(
        async ([name, host]) => [name, await withSource(spec, world, name, host)] as const,
      ),
    ),
  );
  const trust = await observeTrust(spec, world, hosts, answered.at);
  const accepted = world.acceptsLoggedInput === true && { acceptsLoggedInput: true as const };
  const observation = await withPublished(spec, world, { ...answered, hosts, ...trust, ...accepted });
  const unlinked = Object.entries(observation.etcd).filter(([, endpoint]) => !("links" in endpoint));
  const etcd = { ...observation.etcd, ...(await linked(spec, world, Object.fromEntries(unlinked))) };
  return withAuth(spec, world, { ...observation, etcd: await withFollowing(everyone(spec), world.cluster, etcd) });
}

/** Adds the connections that the serving members report. */
export async function withLinks(spec: Spec, world: World, observation: Observation): Promise<Observation> {
  const etcd = await linked(spec, world, observation.etcd);
  return { ...observation, etcd: await withFollowing(everyone(spec), world.cluster, etcd) };
}

/** Each serving member gets the property `links`, which is undefined where they cannot be read. */
async function linked(spec: Spec, world: World, answers: Observation["etcd"]): Promise<Observation["etcd"]> {
  const etcd = await Promise.all(
    Object.entries(answers).map(async ([name, endpoint]): Promise<[string, EndpointObservation]> => {
      if (endpoint.state !== "serving") return [name, endpoint];
      const { memberId } = endpoint.status;
      const published = endpoint.listing?.members.find(({ id }) => id === memberId)?.clientUrls ?? [];
      const inFile = everyone(spec).flatMap((member) => (member.name === name ? [member.client.url] : []));
      for (const url of new Set([...inFile, ...published])) {
        const links = await world.cluster.peerLinks(url, healthDeadline);
        // Another member may use this address now.
        if (links?.every(({ from }) => from === memberId)) return [name, { ...endpoint, links }];
      }
      return [name, { ...endpoint, links: undefined }];
    }),
  );
  return Object.fromEntries(etcd);
}

/** Adds the users and roles that a serving member reports. */
export async function withAuth(spec: Spec, world: World, observation: Observation): Promise<Observation> {
  return { ...observation, auth: await observeAuth(spec, world, observation.etcd) };
}

/**
 * Also queries members at the addresses in the member list. An unexpected member counts for the quorum like any other.
 * A member that is to change its address still serves at the old one, and another member may still use the new one.
 */
export async function withPublished(
  connection: Connection,
  world: Pick<World, "cluster">,
  answered: Observation,
): Promise<Observation> {
  const observation = await withLineage(connection, world, {
    ...answered,
    etcd: { ...answered.etcd, ...(await askWhereStarted(connection, world, answered)) },
  });
  const { entries, unexpectedMembers } = readListing(connection, observation);
  const elsewhere = [...entries, ...unexpectedMembers].filter(
    ([name, { id }]) => !speaksFor(observation.etcd[name], id),
  );
  const asked = await Promise.all(
    elsewhere.map(async ([name, { id, clientUrls }]) => {
      const own = everyone(connection).find((member) => member.name === name)?.client.url;
      const others = clientUrls.filter((url) => url !== own);
      for (const url of others) {
        const endpoint = await observeEndpoint(world.cluster.member(url));
        if (speaksFor(endpoint, id)) return [name, { ...endpoint, url }] as const;
      }
      const before = observation.etcd[name];
      // The first request has returned the reason.
      if (before !== undefined && before.state !== "serving") return [name, before] as const;
      const why = before === undefined ? "it does not answer" : "another member answers at its address";
      return [name, { state: "silent", why, kind: "unreachable" } satisfies EndpointObservation] as const;
    }),
  );
  return { ...observation, etcd: { ...observation.etcd, ...Object.fromEntries(asked) } };
}

/**
 * Queries silent members that no entry of the member list matches, at the client URLs in their units and in the
 * operator's records. When all members are to get new URLs, none answers at those of the cluster file.
 */
async function askWhereStarted(
  connection: Connection,
  world: Pick<World, "cluster">,
  answered: Observation,
): Promise<Observation["etcd"]> {
  const spec = specBehind(connection);
  if (spec === undefined) return {};
  const { hosts, etcd } = answered;
  const { entries } = readListing(spec, answered);
  const isSeen = (id: string): boolean => Object.values(etcd).some((endpoint) => speaksFor(endpoint, id));
  const found = await Promise.all(
    everyone(spec).map(async (member) => {
      if (etcd[member.name]?.state !== "silent" || entries.has(member.name)) return [];
      for (const url of otherClientUrls(member, hosts[member.name])) {
        const endpoint = await observeEndpoint(world.cluster.member(url));
        // Another member may use this address now.
        const isOther = endpoint.state === "serving" && isSeen(endpoint.status.memberId);
        if (endpoint.state === "serving" && !isOther) return [[member.name, { ...endpoint, url }] as const];
      }
      return [];
    }),
  );
  return Object.fromEntries(found.flat());
}

const speaksFor = (endpoint: EndpointObservation | undefined, id: string): boolean =>
  endpoint?.state === "serving" && endpoint.status.memberId === id;

/** Observes the client APIs at the endpoints of the connection, and no hosts. */
export async function observeEndpoints(
  connection: Connection,
  world: Pick<ConnectionWorld, "cluster" | "authority">,
): Promise<Record<string, EndpointObservation>> {
  const identity = await world.authority.storedClient();
  if (needsRecordedClient(connection) && identity === undefined) {
    return perMember(everyone(connection), async ({ client }) => {
      const plain = world.cluster.plaintext?.(client.url);
      return plain === undefined ? { state: "not-asked" } : observeEndpoint(plain);
    });
  }
  const deadline = deadlineOf(connection);
  return perMember(everyone(connection), ({ client }) => observeEndpoint(world.cluster.member(client.url), deadline));
}

export async function observeEndpoint(member: Member, deadline: number = healthDeadline): Promise<EndpointObservation> {
  try {
    const [status, listing] = await Promise.all([
      member.status(deadline),
      member.memberList(deadline).catch(ifEtcdFails(undefined)),
    ]);
    const alarms = mentionsAlarm(status) ? await member.alarms(deadline).catch(ifEtcdFails("unknown")) : [];
    if (listing !== undefined && isProxyListing(listing))
      return { state: "serving", status, listing: undefined, alarms, isProxy: true };
    return { state: "serving", status, listing, alarms };
  } catch (error) {
    if (!(error instanceof EtcdError)) throw error;
    return endpointAfter(error);
  }
}

/** IDs of the peers that each desired member reports as connected; undefined when it does not report them. */
export function peersIn({ members }: Spec, etcd: Observation["etcd"]): NonNullable<Observation["peers"]> {
  return Object.fromEntries(
    members.map(({ name }) => {
      const endpoint = etcd[name];
      const links = endpoint?.state === "serving" ? endpoint.links : undefined;
      return [name, links?.filter(({ active }) => active).map(({ to }) => to)] as const;
    }),
  );
}

/** Checks the certificates and CRLs on the hosts by the clocks there, and reads the CAs in the operator's records. */
export async function observeTrust(
  spec: Spec,
  world: World,
  hosts: Observation["hosts"],
  at: number,
): Promise<Pick<Observation, "trust" | "certificates" | "lists" | "caCopies" | "revokes" | "trustAnchors" | "own">> {
  if (spec.tls === undefined) return { trust: {} };
  const skews = skewsIn(spec, hosts);
  world.hostClocks?.note(skews);
  const now = at + commonSkew(skews);
  const caCopies = spec.members.flatMap(({ name, paths: { caCopy = "" } }) => {
    const pem = reachableHost({ hosts }, name)?.certificates?.[caCopy];
    return pem === undefined ? [] : [[name, world.authority.fingerprints?.(pem) ?? []] as const];
  });
  const own = world.authority.ownCertificate?.();
  return {
    ...(own !== undefined && { own }),
    ...(caCopies.length > 0 && { caCopies: Object.fromEntries(caCopies) }),
    trust: judgeAll(spec, world, hosts, now),
    certificates: world.authority.describe?.(installedSets(spec, hosts), now),
    lists: judgeLists(spec, world, hosts, now),
    revokes: world.authority.revokes(),
    trustAnchors: await world.authority.trustAnchors(),
  };
}

function judgeLists(spec: Spec, world: World, hosts: Observation["hosts"], now: number): Record<string, CrlCheck> {
  return Object.fromEntries(
    spec.members.flatMap((member) => {
      const digest = reachableHost({ hosts }, member.name)?.digests[trustPaths(spec, member).list];
      return digest === undefined ? [] : [[member.name, world.authority.judgeList(digest, now)] as const];
    }),
  );
}

export function judgeAll(
  spec: Spec,
  world: World,
  hosts: Observation["hosts"],
  now: number,
): Record<string, CertificateCheck> {
  const verdicts: Record<string, CertificateCheck> = {};
  const sets = installedSets(spec, hosts);
  for (const member of spec.members) {
    const host = hosts[member.name];
    const set = sets[member.name];
    if (host?.reach !== "reachable" || set === undefined) continue;
    const { texts, keys } = trustPaths(spec, member);
    const keyDigests = keys.flatMap((path) => host.digests[path] ?? []);
    verdicts[member.name] = world.authority.judge(member.name, { ...set, keyDigests, ...clientsOn(host, texts) }, now);
  }
  return verdicts;
}

function clientsOn(
  { texts }: Reachable,
  { healthcheck, apiServer }: ReturnType<typeof trustPaths>["texts"],
): Pick<InstalledSet, "clients"> {
  const paths = [healthcheck, apiServer].filter((path) => path !== undefined);
  const found = paths.flatMap((path) =>
    texts[path] === undefined ? [] : [[basename(path, ".crt"), texts[path]] as const],
  );
  return found.length === 0 ? {} : { clients: Object.fromEntries(found) };
}

/** Observes all members in parallel. @returns the results by member name */
export async function perMember<T, M extends MemberEndpoint = MemberSpec>(
  members: readonly M[],
  look: (member: M) => Promise<T>,
): Promise<Record<string, T>> {
  return Object.fromEntries(
    await Promise.all(members.map(async (member) => [member.name, await look(member)] as const)),
  );
}

/** The checks of health and hashes without a cluster file, where only the ID in an answer tells whose it is. */
import { adviceFor } from "../../platforms/of-cluster.ts";
import { byHand, quorate } from "../../base/errors/advice.ts";
import { ifEtcdFails, isProxyListing, type Cluster, type ListedMember } from "../../adapters/etcd/cluster.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Connection, MemberEndpoint } from "../../cluster-file/connection.ts";
import { withMembers, type ConnectionHealth } from "../../engine/observe/endpoint-health.ts";
import { compareHashes, judgeHashes, type HashComparison, type MemberHash } from "../../engine/observe/hashes.ts";
import { healthDeadline, isSound, proveHealth, type Health } from "../../engine/observe/health.ts";
import type { SeenMembers } from "../../engine/observe/identify-members.ts";
import type { ServingEndpoint } from "../../engine/observe/observation.ts";
import { observeMembers } from "../../engine/observe/observe-members.ts";
import { verdictOnMembers } from "../../engine/diagnosis/verdict/observe-answers.ts";
import type { ConnectionWorld } from "../../world/world.ts";
import { verdictOnHealth } from "./health-verdict.ts";

type Api = Pick<ConnectionWorld, "cluster" | "authority" | "clock">;

/** As `etcdctl endpoint health`, it checks the endpoints, or with `everyMember` all members. */
export async function endpointHealth(
  connection: Connection,
  api: Api,
  deadline: number = healthDeadline,
): Promise<ConnectionHealth> {
  const seen = connection.everyMember === true ? await observeMembers(connection, api) : undefined;
  if (seen?.listing !== undefined) {
    const isEndpoint = ({ client }: MemberEndpoint): boolean =>
      connection.members.some((one) => one.client.url === client.url);
    const members = seen.connection.members.filter((member) => isEndpoint(member) || serves(seen, member));
    const proved = await proveHealth({ members }, api.cluster, deadline);
    const found = withMembers(proved, seen.listing.members, (entry) => whyUnseen(seen, memberOf(seen, entry)));
    return (await isSound(found, api.cluster)) ? found : { ...found, verdict: await verdictOnMembers(seen, api) };
  }
  const proved = await proveHealth(connection, api.cluster, deadline);
  const found = withMembers(proved, await listAt(proved, api.cluster, deadline), seen && (() => "it was not listed"));
  if (await isSound(found, api.cluster)) return found;
  const ids = found.members.flatMap(({ status }) => status?.memberId ?? []);
  const areEndpointsMembers =
    new Set(ids).size === ids.length && !(Array.isArray(found.unseen) && found.unseen.length > 0);
  const verdict = areEndpointsMembers
    ? await verdictOnHealth(connection, api, found, deadline)
    : await verdictOnMembers(await observeMembers(connection, api), api);
  return { ...found, verdict };
}

async function listAt(
  health: Health,
  cluster: Cluster,
  deadline: number,
): Promise<readonly ListedMember[] | "hidden" | undefined> {
  let isHidden = false;
  for (const { url, status } of health.members) {
    const listing = status && (await cluster.member(url).memberList(deadline, false).catch(ifEtcdFails(undefined)));
    if (listing === undefined) continue;
    if (!isProxyListing(listing)) return listing.members;
    isHidden = true;
  }
  return isHidden ? "hidden" : undefined;
}

/**
 * Compares every member of etcd's list, once. One that is not reached leaves the result open.
 * @throws QuorateError E_NOT_SERVING when there is no hash at all, E_NOT_SEEN behind a proxy
 */
export async function endpointHashes(connection: Connection, api: Api): Promise<HashComparison> {
  const seen = await observeMembers(connection, api);
  const { listing } = seen;
  const isListed = ({ peer }: MemberEndpoint): boolean => peer !== undefined;
  const reached = seen.connection.members.filter(
    (member) => (isListed(member) && serves(seen, member)) || servingAt(seen, member)?.twinOf !== undefined,
  );
  const compared = await compareHashes({ members: reached }, api.cluster, api.clock, connection);
  const rows = seen.connection.members.flatMap((member): MemberHash[] => {
    const hash = compared.members.find(({ name }) => name === member.name);
    const id = listing?.members.find((entry) => memberOf(seen, entry) === member)?.id;
    if (hash !== undefined && (!isListed(member) || (hash.memberId ?? id) === id)) return [hash];
    if (hash !== undefined) return [withoutHash(member, id, "another member answered at its endpoint")];
    if (isListed(member)) return [withoutHash(member, id, `not seen: ${whyUnseen(seen, member)}`)];
    if (!serves(seen, member)) return listing ? [] : [withoutHash(member, id, whyUnseen(seen, member))];
    if (servingAt(seen, member)?.isProxy === true) return [];
    return [withoutHash(member, id, listing ? "it is not in the member list" : "it did not return the member list")];
  });
  if (rows.length === 0)
    throw new QuorateError("E_NOT_SEEN", "a gRPC proxy hides the members, so their data cannot be compared", {
      next: "name the members' own endpoints",
    });
  if (rows.every(({ hash }) => hash === undefined))
    throw new QuorateError("E_NOT_SERVING", "no member gives the hash of its keys", {
      found: rows.map(({ name, why }) => `${name}: ${why}`).join("\n"),
      ...adviceFor(connection, byHand`see ${quorate("status")}`),
    });
  return judgeHashes(compared.revision, rows, connection);
}

const withoutHash = ({ name, client }: MemberEndpoint, memberId: string | undefined, why: string): MemberHash => ({
  name,
  url: client.url,
  memberId,
  version: undefined,
  hash: undefined,
  compactRevision: undefined,
  why,
});

function servingAt({ observation }: SeenMembers, { name }: MemberEndpoint): ServingEndpoint | undefined {
  const endpoint = observation.etcd[name];
  return endpoint?.state === "serving" ? endpoint : undefined;
}

const serves = (seen: SeenMembers, member: MemberEndpoint): boolean => servingAt(seen, member) !== undefined;

/** Peer URLs are unique in a member list. */
const memberOf = ({ connection }: SeenMembers, entry: ListedMember): MemberEndpoint | undefined =>
  connection.members.find(({ peer }) => peer !== undefined && entry.peerUrls.includes(peer.url));

function whyUnseen({ observation }: SeenMembers, member: MemberEndpoint | undefined): string {
  const name = member?.name ?? "";
  const endpoint = observation.etcd[name];
  return observation.unseen?.[name]?.why ?? (endpoint && "why" in endpoint ? endpoint.why : "it did not answer");
}

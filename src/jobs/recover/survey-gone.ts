/** Finds the members that the operator has called gone in the member list of a running cluster. Changes nothing. */
import { ifEtcdFails, type Cluster, type MemberListing } from "../../adapters/etcd/cluster.ts";
import type { Connection, MemberEndpoint } from "../../cluster-file/connection.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { placeOf } from "../../cluster-file/target.ts";
import { servingIn, type ListedObservation } from "../../engine/observe/observation.ts";
import { matchGone, type FoundAddress, type GoneMember } from "../../engine/plan/gone-members.ts";
import { noUpkeep } from "../../engine/plan/upkeep.ts";
import type { Survey } from "../run/survey/survey.ts";
import { findUnheard } from "../../engine/observe/unheard-peers.ts";
import type { ConnectionWorld } from "../../world/world.ts";

export interface GoneRequest {
  /** The values of `--gone`. */
  readonly words: readonly string[];
  readonly found: readonly FoundAddress[];
}

const deadlineMs = 3_000;

/** Kubernetes keeps a pod whose node is gone, so a pod counts as found only while its member answers. */
export async function foundAddresses(spec: Spec, cluster: Cluster): Promise<FoundAddress[]> {
  const asking = spec.members.map(async (member): Promise<FoundAddress[]> => {
    const { kind } = placeOf(spec, member);
    const found = kind === "none" ? [] : [{ name: member.name, peerUrl: member.peer.url }];
    if (kind !== "pod") return found;
    return cluster
      .member(member.client.url)
      .status(deadlineMs)
      .then(() => found, ifEtcdFails([]));
  });
  return (await Promise.all(asking)).flat();
}

export async function surveyGone<C extends Connection>(
  surveyed: Survey<C>,
  world: Pick<ConnectionWorld, "cluster" | "clock">,
  { words, found }: GoneRequest,
): Promise<Survey<C>> {
  const { listed }: ListedObservation = surveyed.observation;
  const matches = words.map((word) => matchGone(word, listed?.listing?.members ?? [], found));
  const urls = servingIn(surveyed.observation.etcd).flatMap(({ url }) => url ?? []);
  const asking = Object.entries(listed?.entries ?? {})
    .filter(([, { id }]) => matches.some((match) => match.kind === "listed" && match.entry.id === id))
    .map(async ([name, { id, peerUrls }]): Promise<GoneMember> => {
      const url = peerUrls.find((one) => /^https?:/.test(one));
      const [peerPortAnswers, unheard] = await Promise.all([
        url !== undefined && world.cluster.peerServes(url, deadlineMs),
        findUnheard(world, urls, [id]),
      ]);
      return { name, id, peerPortAnswers, isUnheard: unheard.includes(id) };
    });
  return { ...surveyed, upkeep: { ...noUpkeep, removal: { matches, members: await Promise.all(asking) } } };
}

/** The members of one cluster that answer a linearizable read. */
export interface ServingQuorum {
  readonly endpoints: readonly MemberEndpoint[];
  readonly listing: MemberListing;
  /** Its list has a member that is gone. */
  readonly listsGone: boolean;
}

/**
 * A successor may have bootstrapped a cluster of its own, so those members count first that list one that is gone.
 * @returns undefined when these have no quorum, or belong to different clusters
 */
export async function findQuorum(
  endpoints: readonly MemberEndpoint[],
  cluster: Cluster,
  { words, found }: GoneRequest,
): Promise<ServingQuorum | undefined> {
  const asking = endpoints.map(async (endpoint) => {
    const member = cluster.member(endpoint.client.url);
    const listing = await member.memberList(deadlineMs).catch(ifEtcdFails(undefined));
    if (listing === undefined) return [];
    const kinds = words.map((word) => matchGone(word, listing.members, found).kind);
    const reads = await member.proveQuorum(deadlineMs).then(() => true, ifEtcdFails(false));
    return [{ endpoint, listing, reads, listsGone: kinds.includes("listed") || kinds.includes("ambiguous") }];
  });
  const answers = (await Promise.all(asking)).flat();
  const listsGone = answers.some((answer) => answer.listsGone);
  const counted = answers.filter((answer) => answer.listsGone === listsGone);
  const reading = counted.filter(({ reads }) => reads);
  const listing = reading[0]?.listing;
  if (listing === undefined || counted.some((answer) => answer.listing.clusterId !== listing.clusterId))
    return undefined;
  return { endpoints: reading.map(({ endpoint }) => endpoint), listing, listsGone };
}

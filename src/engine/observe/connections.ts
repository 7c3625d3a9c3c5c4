/**
 * Checks which members are connected with each other. Each member dials its peers for the messages that it receives. A
 * member that cannot dial still sends over the connections that its peers made, so both directions must be checked.
 * Such a member serves until its peers restart too, so only a connected one counts as a voter to spare. Members that
 * form a quorum together do not wait for that; the next step that relies on them does.
 */
import { ifEtcdFails, type Cluster, type ListedMember, type PeerLink } from "../../adapters/etcd/cluster.ts";
import type { TriState } from "./facts.ts";
import { servingIn, type Observation, type ServingEndpoint } from "./observation.ts";

/**
 * @returns for each serving member, whether it belongs to every largest group of mutually connected members. When a
 * single pair is disconnected, there are two such groups, and neither member of the pair is in both.
 * @param awaited members that the others dial at an address at which they do not run yet: these count as disconnected
 */
export function connectedMembers(
  etcd: Observation["etcd"],
  awaited: readonly string[] = [],
): ReadonlyMap<string, TriState> {
  const serving = servingIn(etcd);
  const groups = groupsOf(serving, (a, b) => pairState(a, b) === "yes");
  // One voter outweighs all learners.
  const weight = (group: readonly ServingEndpoint[]): number =>
    group.reduce((sum, { status }) => sum + (status.isLearner ? 1 : 100), 0);
  const most = Math.max(0, ...groups.map(weight));
  const all = groups.filter((group) => weight(group) === most);
  const undisturbed = all.filter((group) => !group.some(({ name }) => awaited.includes(name)));
  const largest = undisturbed.length > 0 ? undisturbed : all;
  return new Map(
    serving.map((one): [string, TriState] => {
      if (largest.every((group) => group.includes(one))) return [one.name, "yes"];
      return [one.name, serving.some((other) => pairState(one, other) === "no") ? "no" : "unknown"];
    }),
  );
}

/** All groups of mutually linked members, including subsets of larger groups; a cluster has few members. */
function groupsOf<T>([first, ...rest]: readonly T[], linked: (a: T, b: T) => boolean): readonly (readonly T[])[] {
  if (first === undefined) return [[]];
  const friends = rest.filter((other) => linked(first, other));
  return [...groupsOf(friends, linked).map((group) => [first, ...group]), ...groupsOf(rest, linked)];
}

function pairState(a: ServingEndpoint, b: ServingEndpoint): TriState {
  // A member that changes its address answers at the old one and at the new one.
  if (a.status.memberId === b.status.memberId) return "yes";
  const ways = [dials(a, b.status.memberId), dials(b, a.status.memberId)];
  if (ways.includes("no")) return "no";
  return ways.includes("unknown") ? "unknown" : "yes";
}

const dials = ({ links }: ServingEndpoint, id: string): TriState =>
  links === undefined ? "unknown" : links.some(({ to, active }) => to === id && active) ? "yes" : "no";

/**
 * One line for each ordered pair of members without a connection, as the serving members report it.
 * @param about ID of a member, to return only the pairs with this member; all pairs by default
 */
export function brokenLinks(etcd: Observation["etcd"], about?: string): string[] {
  return servingIn(etcd).flatMap(({ name, links, listing, status }) => {
    if (listing === undefined) return [];
    const concerned = about === undefined || about === status.memberId;
    if (links === undefined) return concerned ? [`${name} does not report its connections`] : [];
    return broken(name, status.memberId, links, listing.members)
      .filter(({ to }) => concerned || to === about)
      .map(({ line }) => line);
  });
}

const broken = (
  name: string,
  id: string,
  links: readonly PeerLink[],
  members: readonly ListedMember[],
): { to: string; line: string }[] =>
  members
    .filter((other) => other.id !== id && !links.some(({ to, active }) => to === other.id && active))
    .map((other) => ({
      to: other.id,
      line: `${name} → ${other.name === "" ? other.id : other.name} (${other.peerUrls.join(", ")}): not connected`,
    }));

/** Milliseconds for members to reconnect, between two checks, and for one request. */
const timeout = 15_000;
const pause = 250;
const deadline = 2_000;

interface FactsContext {
  readonly cluster: Cluster;
  readonly clock: { elapsed(): number; sleep(milliseconds: number): Promise<void> };
}

/** @returns one line for each ordered pair of members that is still without a connection at the timeout */
export async function withoutConnection(
  { cluster, clock }: FactsContext,
  clientUrls: readonly string[],
): Promise<string[]> {
  const until = clock.elapsed() + timeout;
  for (;;) {
    const missing = (await Promise.all(clientUrls.map((url) => missingAt(cluster, url)))).flat();
    if (missing.length === 0 || clock.elapsed() >= until) return missing;
    await clock.sleep(pause);
  }
}

/** The missing connections that the member at this URL reports, one line each. */
async function missingAt(cluster: Cluster, url: string): Promise<string[]> {
  const listed = cluster.member(url).memberList(deadline).catch(ifEtcdFails(undefined));
  const [listing, links] = await Promise.all([listed, cluster.peerLinks(url, deadline)]);
  if (listing === undefined || links === undefined) return [`${url} does not report its connections`];
  const own = listing.members.find(({ clientUrls }) => clientUrls.includes(url));
  return broken(own?.name ?? url, own?.id ?? "", links, listing.members).map(({ line }) => line);
}

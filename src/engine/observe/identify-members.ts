/**
 * Turns the answers at URLs into members. An endpoint may be a forwarded port or a balancer, and another etcd may
 * answer at an advertised URL, so only the ID in an answer tells whose it is. Pure.
 */
import type { ListedMember, MemberListing, MemberMetrics } from "../../adapters/etcd/cluster.ts";
import type { Connection, MemberEndpoint } from "../../cluster-file/connection.ts";
import { freshest } from "./member-list.ts";
import { isConnectedPeer } from "./member-metrics.ts";
import type { EndpointObservation, Observation, Unseen } from "./observation.ts";

export interface UrlAnswer {
  readonly url: string;
  readonly endpoint: EndpointObservation;
}

export interface MemberAnswers {
  /** Milliseconds since the epoch. */
  readonly at: number;
  /** In the order of the connection's endpoints. */
  readonly atEndpoints: readonly UrlAnswer[];
  readonly atAdvertised: readonly UrlAnswer[];
  readonly metrics: readonly MemberMetrics[];
  /** The IDs of the members from which the leader gets no bytes. */
  readonly unheard?: readonly string[];
  /** Counts when no answer has a member list. */
  readonly earlier: MemberListing | undefined;
}

export interface SeenMembers {
  /**
   * Its members are those of etcd's member list, under etcd's names, each with the URL at which it answered. After
   * them come the endpoints that belong to none of them, such as one that does not answer.
   */
  readonly connection: Connection;
  readonly observation: Observation;
  readonly listing: MemberListing | undefined;
}

interface Identified {
  readonly member: MemberEndpoint;
  /** One of the two. */
  readonly endpoint?: EndpointObservation;
  readonly unseen?: Unseen;
}

/** Neither a proxy nor a twin speaks for the member whose ID it reports. */
export const isFrom = ({ endpoint }: UrlAnswer, id: string): boolean =>
  endpoint.state === "serving" &&
  endpoint.status.memberId === id &&
  endpoint.isProxy !== true &&
  endpoint.twinOf === undefined;

export const newestListing = (answers: readonly UrlAnswer[]): MemberListing | undefined =>
  freshest({ at: 0, hosts: {}, trust: {}, etcd: Object.fromEntries(answers.map((one) => [one.url, one.endpoint])) });

export function identifyMembers(connection: Connection, answers: MemberAnswers): SeenMembers {
  const { at, atEndpoints, atAdvertised, earlier } = answers;
  const expected = newestListing(atEndpoints) ?? earlier;
  const ofCluster = atAdvertised.filter((answer) => expected?.members.some(({ id }) => isFrom(answer, id)));
  const listing = newestListing([...atEndpoints, ...ofCluster]) ?? earlier;
  const entries = listing?.members ?? [];
  const listed = entries
    .map((entry) => identify(entry, entries, answers, connection))
    .sort((a, b) => a.member.name.localeCompare(b.member.name, "en", { numeric: true }));
  const loose = connection.members.flatMap((member, index): Identified[] => {
    const answer = atEndpoints[index];
    if (answer === undefined || entries.some(({ id }) => isFrom(answer, id))) return [];
    if (listed.some(({ endpoint }) => endpoint === answer.endpoint)) return [];
    // An endpoint that was found has its member's name, which stays with the member list.
    const isTaken = listed.some((one) => one.member.name === member.name);
    return [{ member: isTaken ? { ...member, name: new URL(answer.url).host } : member, endpoint: answer.endpoint }];
  });
  const all = [...listed, ...loose];
  const etcd = Object.fromEntries(all.flatMap(({ member, endpoint }) => (endpoint ? [[member.name, endpoint]] : [])));
  const unseen = Object.fromEntries(all.flatMap((one) => (one.unseen ? [[one.member.name, one.unseen]] : [])));
  return {
    connection: { ...connection, members: all.map(({ member }) => member) },
    observation: { at, hosts: {}, trust: {}, etcd, unseen },
    listing,
  };
}

/** The name under which a repair knows the member at the entry's peer URL. Mere endpoints have none. */
export function foundNameOf({ peerUrls }: ListedMember, connection: Connection): string | undefined {
  const { machines, workload, others = [] } = connection;
  const placed =
    machines?.members ?? workload?.members.map(({ name, peer }) => ({ name, peerUrl: peer.urls[0] })) ?? [];
  return [...placed, ...others].find(({ peerUrl }) => peerUrls.includes(peerUrl))?.name;
}

function identify(
  entry: ListedMember,
  entries: readonly ListedMember[],
  answers: MemberAnswers,
  connection: Connection,
): Identified {
  const foundName = foundNameOf(entry, connection);
  const ofFound = answers.atEndpoints[connection.members.findIndex(({ name }) => name === foundName)];
  const all = [...answers.atEndpoints, ...answers.atAdvertised];
  const at = (url: string = entry.clientUrls[0] ?? ""): MemberEndpoint => ({
    name: foundName ?? nameOf(entry, entries),
    client: { url },
    peer: { url: entry.peerUrls[0] ?? "" },
  });
  const isOwnUrl = (url: string): boolean =>
    entries.every((one) => one.clientUrls.includes(url) === (one.id === entry.id));
  const answer =
    all.find((one) => isFrom(one, entry.id)) ??
    answers.atEndpoints.find((one) => one.endpoint.state !== "serving" && (one === ofFound || isOwnUrl(one.url)));
  if (answer !== undefined) return { member: at(answer.url), endpoint: answer.endpoint };
  if (entry.clientUrls.length === 0) return { member: at(), endpoint: silence("it has never started") };
  const why = whyNotReached(entry, all);
  const leads = all.some(({ endpoint }) => endpoint.state === "serving" && endpoint.status.leaderId === entry.id);
  const connected = isConnectedPeer(entry.id, answers.metrics) ?? (leads ? true : undefined);
  if (connected === false || answers.unheard?.includes(entry.id) === true)
    return { member: at(), endpoint: silence(`its peers have no connection to it; ${why}`) };
  const isDirect = all.some((one) =>
    entries.some(({ id, clientUrls }) => isFrom(one, id) && clientUrls.includes(one.url)),
  );
  const isRefused =
    isDirect &&
    all.some(({ url, endpoint }) => isOwnUrl(url) && endpoint.state === "silent" && endpoint.kind === "refused");
  return { member: at(), unseen: { why, connected: connected === true, ...(isRefused && { isRefused }) } };
}

const silence = (why: string): EndpointObservation => ({ state: "silent", why, kind: "unreachable" });

function whyNotReached({ clientUrls }: ListedMember, all: readonly UrlAnswer[]): string {
  const tried = all.find(({ url }) => clientUrls.includes(url));
  if (tried === undefined) return `its URL ${clientUrls[0]} was not dialled`;
  return "why" in tried.endpoint ? tried.endpoint.why : `another member answers at ${tried.url}`;
}

/** etcd accepts any name, also twice. A name without a colon cannot be taken for an endpoint. */
function nameOf({ id, name }: ListedMember, entries: readonly ListedMember[]): string {
  const isPlain = /^\w[\w.@-]{0,99}$/.test(name) && !(name in Object.prototype);
  const isUnique = entries.every((other) => other.id === id || (other.name !== name && other.id !== name));
  return isPlain && isUnique ? name : id;
}

/** Matches the entries of etcd's member list with known members. */
import type { ListedMember, MemberListing } from "../../adapters/etcd/cluster.ts";
import { memberIdOf } from "../../adapters/etcd/identity.ts";
import { specBehind, type Connection, type MemberEndpoint } from "../../cluster-file/connection.ts";
import { everyone, type Spec } from "../../cluster-file/spec.ts";
import { identityOnDisk, otherOwner } from "./data-owner.ts";
import type { MemberFacts } from "./facts.ts";
import { type Observation, servingIn, highest } from "./observation.ts";
import { isLeftBehind } from "./recovery-record.ts";

export interface Listing {
  /** No member returned the member list. */
  readonly known: boolean;
  /** Entries of desired and former members, by the member's name. */
  readonly entries: ReadonlyMap<string, ListedMember>;
  /** Entries of unexpected members, by the name that quorate gives them. */
  readonly unexpectedMembers: ReadonlyMap<string, ListedMember>;
  /** Every ID in the member list. */
  readonly ids: ReadonlySet<string>;
}

/**
 * An entry belongs to the member whose data has its ID, or else to the member with its peer URL. Names are ignored: an
 * added member has none before it starts, and a member that changes its address keeps its name.
 */
export function readListing(connection: Connection, observation: Observation): Listing {
  const listing = freshest(observation);
  const entries = new Map<string, ListedMember>();
  const left = new Map((listing?.members ?? []).map((entry) => [entry.id, entry]));
  const claim = (member: MemberEndpoint, entry: ListedMember | undefined): void => {
    if (entry === undefined || entries.has(member.name)) return;
    entries.set(member.name, entry);
    left.delete(entry.id);
  };
  const members = everyone(connection);
  for (const member of members) {
    const isOwn = otherOwner(connection, observation, member.name, listing?.members ?? []) === undefined;
    if (isOwn) claim(member, left.get(identityOnDisk(observation, member.name).memberId ?? ""));
  }
  for (const member of members) claim(member, entryAt(member, [...left.values()], observation));
  // A restore by hand may have given the only member any peer URL.
  const [only, another] = listing?.members ?? [];
  const answering = servingIn(observation.etcd).filter(({ status }) => status.memberId === only?.id);
  const alone = members.find(({ name, peer }) => peer !== undefined && answering.some((one) => one.name === name));
  if (alone !== undefined && another === undefined) claim(alone, left.get(only?.id ?? ""));
  const others = listing === undefined ? (specBehind(connection)?.unexpected ?? []) : [...left.values()];
  const unexpectedMembers = new Map(others.map((entry) => [unexpectedName(entry), entry]));
  const ids = new Set((listing?.members ?? []).map(({ id }) => id));
  return { known: listing !== undefined, entries, unexpectedMembers, ids };
}

/** Without a peer URL, the ID in the answer decides: an endpoint may be a forwarded port that no entry names. */
function entryAt(
  { name, client, peer }: MemberEndpoint,
  entries: readonly ListedMember[],
  { etcd }: Observation,
): ListedMember | undefined {
  if (peer !== undefined) return entries.find(({ peerUrls }) => peerUrls.includes(peer.url));
  const endpoint = etcd[name];
  if (endpoint?.state === "serving" && (endpoint.isProxy === true || endpoint.twinOf !== undefined)) return undefined;
  if (endpoint?.state === "serving") return entries.find(({ id }) => id === endpoint.status.memberId);
  const answering = servingIn(etcd).map(({ status }) => status.memberId);
  return entries.find(({ id, clientUrls }) => clientUrls.includes(client.url) && !answering.includes(id));
}

/** @returns the name of the member with an ID in hex, as `etcdctl member list` prints it; other words are unchanged */
export function nameOf(word: string, { entries, unexpectedMembers }: Listing): string {
  const id = word.toLowerCase().replace(/^(0x)?0*/, "");
  return [...entries, ...unexpectedMembers].find(([, entry]) => entry.id === id)?.[0] ?? word;
}

/**
 * Members that the others already dial at the peer URL of the cluster file, but that still run at their old address.
 * Their client URLs show this, because a member publishes them when it starts.
 */
export const awaitedMembers = ({ members }: Spec, { entries }: Listing): string[] =>
  members.flatMap(({ name, peer, client }) => {
    const { peerUrls = [], clientUrls = [] } = entries.get(name) ?? {};
    const runsElsewhere = clientUrls.length > 0 && !clientUrls.includes(client.url);
    return peerUrls.includes(peer.url) && runsElsewhere ? [name] : [];
  });

/** The peer URL makes the name unique: two entries may have the same name. */
const unexpectedName = ({ id, name, peerUrls }: ListedMember): string =>
  `${name === "" ? id : name}@${peerUrls[0]?.replace(/^https?:\/\//, "") ?? "nowhere"}`;

/** The member list of the member that has applied the most entries, which is the most current list. */
export function freshest(observation: Observation): MemberListing | undefined {
  const listed = servingIn(observation.etcd).filter(
    ({ listing, status }) => listing !== undefined && !isLeftBehind(observation, status),
  );
  const applied = highest(listed.map(({ status }) => status.raftAppliedIndex));
  return listed.find(({ status }) => status.raftAppliedIndex === applied)?.listing;
}

/**
 * Whether a member has started shows only in the client URLs that it publishes (etcd checks them too: server/etcdserver
 * isMemberBootstrapped). `learner` comes from the list, because it is also known for a member that does not answer.
 */
export function listFacts(
  { token }: Spec,
  known: boolean,
  entry: ListedMember | undefined,
  peerUrl?: string,
): Pick<MemberFacts, "listed" | "listedPeerUrl" | "added"> & { learner?: boolean } {
  if (!known) return { listed: "unknown", listedPeerUrl: "" };
  if (entry === undefined) return { listed: "absent", listedPeerUrl: "", learner: false };
  const listed = entry.clientUrls.length === 0 ? "unstarted" : "started";
  // The ID of a member that was added to an existing cluster also depends on the time.
  const isAdded = listed === "unstarted" && !entry.isLearner && entry.id !== memberIdOf(entry.peerUrls, token);
  return {
    ...{
      listed,
      listedPeerUrl: entry.peerUrls.find((url) => url === peerUrl) ?? entry.peerUrls[0] ?? "",
      learner: entry.isLearner,
    },
    ...(isAdded && { added: true }),
  };
}

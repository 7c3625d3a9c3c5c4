/**
 * etcd bootstraps a new cluster when it starts on an empty directory, and derives the IDs from its settings. So the new
 * cluster may have the IDs and even the members of the real one, and only another source can show what it is. Pure.
 */
import { clusterIdOf } from "../../adapters/etcd/identity.ts";
import { addressIn, isIpHost } from "../../cluster-file/any-address.ts";
import type { MemberList } from "../../cluster-file/member-list.ts";
import { skippedTerms, wasBroughtIn } from "../../data/lineage/compare.ts";

/** What etcd advertises when its settings have no peer URL. */
export const defaultPeerUrl = "http://localhost:2380";

/** If it then listens on every address, etcd advertises that of the default route instead, always with http. */
export const mayBeOfDefaultRoute = (url: string): boolean =>
  url.startsWith("http:") && URL.canParse(url) && isIpHost(addressIn(url).host);

/** Whether the data with this list has begun empty, in place of the cluster of which other lists tell. */
export const hasBootstrapped = (list: MemberList, all: readonly MemberList[]): boolean =>
  witnessesAgainst(list, all).length > 0;

/** @returns the lists that show an earlier life of these members */
export function witnessesAgainst(list: MemberList, all: readonly MemberList[]): MemberList[] {
  if (list.source !== "answer" && list.source !== "data") return [];
  const together = answeringWith(list, all);
  const earlier = all.filter((other) => !together.includes(other) && showsEarlierLife(other, list, together));
  const witnesses = hasFirstMembers(list) ? earlier : earlier.filter((other) => wasReplacedBy(list, other, together));
  return witnesses.length > 0 && beganWithoutData(list) ? witnesses : [];
}

/**
 * Start scripts add their members to an empty cluster, and then its IDs no longer show its age. Only another cluster's
 * keys do. Once clients have written to it, these must be on a member that was left without its quorum.
 */
function wasReplacedBy(grown: MemberList, other: MemberList, together: readonly MemberList[]): boolean {
  if (grown.clusterId === undefined || (other.clusterId ?? grown.clusterId) === grown.clusterId) return false;
  if (hasKeysIn(other) !== true) return false;
  if (together.every((one) => hasKeysIn(one) === false)) return true;
  const isSurvivor = (other.source === "answer" || other.source === "data") && other.leaderId === undefined;
  return isSurvivor && other.members.length >= grown.members.length;
}

/** The answers with the same leader, this one included. Members that have each bootstrapped alone may share all IDs. */
export function answeringWith(list: MemberList, all: readonly MemberList[]): MemberList[] {
  if (list.leaderId === undefined || list.members.length === 1) return [list];
  const isAlike = ({ clusterId, leaderId, members }: MemberList): boolean =>
    clusterId === list.clusterId && leaderId === list.leaderId && members.length > 1;
  return [list, ...all.filter((other) => other !== list && isAlike(other))];
}

export const shareMember = (one: MemberList, other: MemberList): boolean =>
  shareUrl(one, other) ||
  one.members.some(({ name }) => name !== "" && other.members.some((entry) => entry.name === name));

function shareUrl(one: MemberList, other: MemberList): boolean {
  const urls = other.members.flatMap(({ peerUrls }) => peerUrls);
  return one.members.some(({ peerUrls }) => peerUrls.some((url) => urls.includes(url)));
}

const hasKeysIn = ({ revision, hasKeys }: MemberList): boolean | undefined =>
  hasKeys ?? (revision === undefined ? undefined : revision > 1);

const hasFirstMembers = ({ clusterId, members }: MemberList): boolean =>
  clusterId === clusterIdOf(members.flatMap(({ id = "" }) => (/^[\da-f]{1,16}$/.test(id) ? id : [])));

/** Neither a restore nor a recovery has made its data. */
function beganWithoutData({ revision, index, term = 0, isRestored }: MemberList): boolean {
  const isBroughtIn =
    revision !== undefined &&
    index !== undefined &&
    wasBroughtIn({ revision: BigInt(Math.round(revision)), raftIndex: BigInt(Math.round(index)) }, undefined);
  return isRestored !== true && !isBroughtIn && term < skippedTerms;
}

function showsEarlierLife(other: MemberList, list: MemberList, together: readonly MemberList[]): boolean {
  if (!shareMember(list, other)) return false;
  const isLarger = other.members.length > list.members.length;
  // No peer can have reached a member at that URL.
  if (isLarger && isAtDefault(list) && !isAtDefault(other)) return true;
  if (together.every((one) => hasKeysIn(one) === false))
    return hasKeysIn(other) ?? (isLarger && other.source === "record");
  // Clusters that are in use side by side may give their members the same names.
  if (list.members.length > 1 && !shareUrl(list, other) && !fillsPlacesOf(other, list)) return false;
  if (other.revision === undefined || list.revision === undefined)
    return isLarger && hasKeysIn(other) === true && (other.index ?? 0) > (list.index ?? Infinity);
  // A follower may lag, but within one history nobody is ahead of the leader.
  const hasLeader = together.some(({ memberId }) => memberId !== undefined && memberId === list.leaderId);
  const isApart = other.clusterId !== list.clusterId || (isLarger && list.members.length === 1);
  // For a moment, a leader that is cut off does not know that the others have elected another.
  const isLedBySuccessor = other.leaderId !== undefined;
  const reached = Math.max(...together.map(({ revision = 0 }) => revision));
  // Members are read at different instants, so a small lead of one with the same cluster ID shows nothing.
  const margin = other.source === "backup" || other.clusterId !== list.clusterId ? 1 : 2;
  return (isApart || (hasLeader && !isLedBySuccessor)) && margin * reached < other.revision;
}

/** New hosts have taken the names of a survivor's peers, and not its own. */
function fillsPlacesOf(survivor: MemberList, { members }: MemberList): boolean {
  const own = survivor.members.find(({ id, name }) => name === survivor.of || (id ?? "") === survivor.memberId);
  if (own === undefined || survivor.leaderId !== undefined) return false;
  const peers = survivor.members.filter((entry) => entry !== own).map(({ name }) => name);
  return members.every(({ name }) => peers.includes(name));
}

const isAtDefault = ({ members }: MemberList): boolean =>
  members.some(({ peerUrls }) => peerUrls.includes(defaultPeerUrl));

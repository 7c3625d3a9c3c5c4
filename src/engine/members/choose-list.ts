/**
 * The one choice of a cluster's member list, for doctor, repairs, rehearsals and adoption. Callers differ only in the
 * sources that they have read. Pure.
 */
import type { MemberList } from "../../cluster-file/member-list.ts";
import { hasBootstrapped, shareMember } from "./bootstrapped.ts";

/** A serving quorum comes before all of these. An answer without a leader is worth as much as the data behind it. */
const ranks: Readonly<Record<MemberList["source"], number>> = {
  answer: 1,
  data: 1,
  "cluster-file": 2,
  backup: 3,
  record: 4,
  log: 5,
  mentions: 6,
  settings: 7,
};

/** @returns the best of the lists that are sources at all. Equal ones keep their order */
export function chooseMemberList<List extends MemberList>(lists: readonly List[]): List | undefined {
  const sound = lists.filter((list) => isWellFormed(list) && !hasBootstrapped(list, lists));
  const sources = sound.filter((list) => !hasGoneOnAlone(list, sound));
  const witnesses = ({ clusterId }: MemberList): number =>
    sources.filter((other) => clusterId !== undefined && other.clusterId === clusterId).length;
  return sources.toSorted(
    (a, b) =>
      rankOf(a) - rankOf(b) ||
      witnesses(b) - witnesses(a) ||
      (b.index ?? 0) - (a.index ?? 0) ||
      // A member that was added later has the earlier ones in its own settings.
      (a.source === "settings" ? b.members.length - a.members.length : 0),
  )[0];
}

const rankOf = ({ source, leaderId }: MemberList): number => (leaderId === undefined ? ranks[source] : 0);

/** Settings tell of no later change, and a log need not mention every peer. */
export const namesEveryMember = ({ source }: MemberList): boolean => source !== "settings" && source !== "mentions";

/** etcd never lists two members at one peer URL. */
function isWellFormed({ members }: MemberList): boolean {
  const urls = members.flatMap(({ peerUrls }) => [...new Set(peerUrls)]);
  return members.length > 0 && new Set(urls).size === urls.length;
}

/** A member that lists only itself must not hide the running members that still count it as theirs. */
function hasGoneOnAlone(list: MemberList, all: readonly MemberList[]): boolean {
  const hasPeers = ({ source, members }: MemberList): boolean => source === "answer" && members.length > 1;
  return list.members.length === 1 && all.some((other) => hasPeers(other) && shareMember(list, other));
}

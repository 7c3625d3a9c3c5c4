/** Chooses the member list, and matches hosts with its entries. Pure. */
import type { MemberList as OfSource } from "../../cluster-file/member-list.ts";
import type { ListedMember } from "../../adapters/etcd/cluster.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { chooseMemberList } from "../../engine/members/choose-list.ts";
import {
  nameOf,
  valueOf,
  type AskedMember,
  type InspectedMember,
  type MemberList,
} from "../connect/discovery/discovered-member.ts";
import { dialable, urlsIn, urlText, usualUrls } from "../../engine/observe/settings/urls.ts";
import { initialMembers } from "../../cluster-file/flags/initial-cluster.ts";

/** The IDs that a member reports, or else those in its write-ahead log. */
export const identityOf = ({
  status,
  data,
  isFounder,
}: AskedMember): { clusterId: string; memberId: string } | undefined =>
  status ?? (data.kind === "member" && isFounder !== true ? data : undefined);

/** Name of an entry for messages and for --gone. One that has never started has only an ID. */
export const listedName = ({ id, name }: ListedMember): string => (name === "" ? id : name);

/** An address of the entry that others can dial. */
export const addressOf = ({ peerUrls, clientUrls }: ListedMember): string | undefined =>
  dialable(urlsIn([...peerUrls, ...clientUrls].join(",")))[0]?.host;

/** Listed members whose hosts were not read. */
export function unread(listing: MemberList, members: readonly AskedMember[]): ListedMember[] {
  const known = new Set(members.map((member) => findEntry(listing, member)));
  return listing.members.filter((entry) => !known.has(entry));
}

/**
 * The list of the member that has got furthest, or else the one that the cluster was first started with.
 * @throws QuorateError E_ADOPT_DIFFERS when the hosts belong to several clusters, or two hosts are the same member
 */
export function listingOf(members: readonly AskedMember[]): MemberList {
  const clusterId = demandOneCluster(members);
  const best = chooseMemberList(members.flatMap(listsOf));
  return { source: best?.reportedAs ?? "flags", of: best?.of ?? "", clusterId, members: best?.members ?? [] };
}

type Source = OfSource & Pick<MemberList, "members"> & { readonly reportedAs: MemberList["source"] };

function listsOf(member: AskedMember): Source[] {
  const { ownList, status, reached } = member;
  const of = nameOf(member);
  const written: Source = { source: "settings", reportedAs: "flags", of, members: initialCluster(member) };
  if (ownList === undefined) return [written];
  const own = { of, members: ownList.members, index: Number(reached) };
  if (status === undefined) return [{ ...own, source: "data", reportedAs: "disk" }, written];
  return [{ ...own, source: "answer", reportedAs: "api" }, written];
}

function demandOneCluster(members: readonly AskedMember[]): string | undefined {
  const known = members.flatMap((member) => {
    const identity = identityOf(member);
    return identity === undefined ? [] : [{ member, clusterId: identity.clusterId, memberId: identity.memberId }];
  });
  const [clusterId, other] = new Set(known.map((one) => one.clusterId));
  if (other !== undefined) {
    const aside = "; if one of them was restored or bootstrapped by mistake, stop it and move its data away";
    throw new QuorateError("E_ADOPT_DIFFERS", "these hosts are not members of one cluster", {
      found: known.map((one) => `${nameOf(one.member)}: cluster ${one.clusterId}`).join(", "),
      next: `name the hosts of one cluster only${aside}`,
    });
  }
  for (const one of known) {
    const first = known.find(({ memberId }) => memberId === one.memberId) ?? one;
    if (first === one) continue;
    const message = `${one.member.target.host} and ${first.member.target.host} are the same member`;
    throw new QuorateError("E_ADOPT_DIFFERS", message, { next: "name every host once" });
  }
  return clusterId;
}

function initialCluster({ flags }: AskedMember): ListedMember[] {
  return initialMembers(valueOf(flags, "initial-cluster"))
    .filter(({ name, peerUrls }) => name !== "" && !peerUrls.includes(""))
    .map(({ name, peerUrls }) => ({ id: "", name, peerUrls, clientUrls: [], isLearner: false }));
}

/** By ID. A member that has lost its data, or has old data, is recognized by its peer URL, or else by its name. */
export function findEntry({ members }: MemberList, member: AskedMember): ListedMember | undefined {
  const byId = members.find(({ id }) => id === identityOf(member)?.memberId);
  if (byId !== undefined || (member.status !== undefined && members.some(({ id }) => id !== ""))) return byId;
  const own = urlsIn(valueOf(member.flags, "initial-advertise-peer-urls")).map(urlText);
  const byUrl = members.find(({ peerUrls }) => urlsIn(peerUrls.join(",")).some((url) => own.includes(urlText(url))));
  return byUrl ?? members.find(({ name }) => name === valueOf(member.flags, "name"));
}

/**
 * The member's name and URLs. Its flags supply what the list lacks: a log has no client URLs, and a member that was
 * removed has no entry.
 * @throws QuorateError E_MEMBERSHIP when a member that serves is not listed
 */
export function entryOf(member: InspectedMember): Pick<ListedMember, "name" | "peerUrls" | "clientUrls"> {
  const entry = findEntry(member.listing, member);
  if (entry === undefined && member.status !== undefined)
    throw new QuorateError("E_MEMBERSHIP", `${nameOf(member)} is not in the member list of ${member.listing.of}`, {
      where: member.target.host,
      found: member.listing.members.map(({ name }) => name).join(", "),
    });
  const { name = "", peerUrls = [], clientUrls = [] } = entry ?? {};
  // `etcdutl snapshot restore` lists a member at localhost, unless it is given the peer URL.
  const isRestoredByDefault = member.node !== undefined && peerUrls.join() === "http://localhost:2380";
  const orFlag = (listed: readonly string[], flag: keyof typeof usualUrls): readonly string[] =>
    listed.length > 0 ? listed : urlsIn(valueOf(member.flags, flag) ?? usualUrls[flag]).map(urlText);
  return {
    name: name === "" ? nameOf(member) : name,
    peerUrls: orFlag(isRestoredByDefault ? [] : peerUrls, "initial-advertise-peer-urls"),
    clientUrls: orFlag(clientUrls, "advertise-client-urls"),
  };
}

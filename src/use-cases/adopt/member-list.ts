/** Matches hosts with the entries of etcd's member list. Pure. */
import type { ListedMember, MemberListing } from "../../adapters/etcd/cluster.js";
import { QuorateError } from "../../base/errors/errors.js";
import { nameOf, type InspectedMember } from "./discovered-member.js";
import { dialable, urlsIn } from "./urls.js";

/** Listed members whose hosts the operator did not name, with an address that others can dial, if they have one. */
export function unnamed(
  listing: MemberListing,
  members: readonly InspectedMember[],
): { name: string; address: string | undefined }[] {
  const known = new Set(members.map(({ status }) => status.memberId));
  return listing.members
    .filter(({ id }) => !known.has(id))
    .map(({ id, name, peerUrls, clientUrls }) => ({
      name: name === "" ? id : name,
      address: dialable(urlsIn([...peerUrls, ...clientUrls].join(",")))[0]?.host,
    }));
}

/** @throws QuorateError E_ADOPT_DIFFERS when the hosts belong to several clusters, or two hosts are the same member */
export function listingOf(members: readonly InspectedMember[]): MemberListing {
  const [first] = members;
  const other = members.find(({ status }) => status.clusterId !== first?.status.clusterId);
  if (first === undefined || other !== undefined)
    throw new QuorateError("E_ADOPT_DIFFERS", "these hosts are not members of one cluster", {
      found: members.map((member) => `${nameOf(member)}: cluster ${member.status.clusterId}`).join(", "),
      next: "name the hosts of one cluster only",
    });
  members.forEach((member, index) => {
    const duplicate = members.findIndex(({ status }) => status.memberId === member.status.memberId);
    if (duplicate < index) {
      const message = `${member.target.host} and ${members[duplicate]?.target.host} are the same member`;
      throw new QuorateError("E_ADOPT_DIFFERS", message, {
        next: "name every host once",
      });
    }
  });
  return first.listing;
}

/** The member's entry in its own member list. @throws QuorateError E_MEMBERSHIP when there is none */
export function entryOf(member: InspectedMember): ListedMember {
  const entry = member.listing.members.find(({ id }) => id === member.status.memberId);
  if (entry !== undefined) return entry;
  throw new QuorateError("E_MEMBERSHIP", `${nameOf(member)} is not in its own member list`, {
    where: member.target.host,
    found: member.listing.members.map(({ name }) => name).join(", "),
  });
}

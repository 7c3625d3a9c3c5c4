/**
 * While no member returns the member list, a former member with data counts as a voter. But a removed member keeps its
 * data on a host that is off or cannot be written, and must not keep the others from being started.
 */
import type { Formed } from "../../adapters/records/ledger.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { withMember, type Facts } from "./facts.ts";
import { reachableHost, type Observation } from "./observation.ts";
import { isUnwritable } from "./writable-disks.ts";

/**
 * The last member list in the records may be out of date. So it is believed only of hosts on which no plan moves data.
 * @returns the facts, with these members known not to be listed
 */
export function withRemovedMembers(
  spec: Spec,
  observation: Observation,
  formed: Formed | undefined,
  facts: Facts,
): Facts {
  const recorded = formed?.clusterId === facts.formed ? formed.members : undefined;
  function isRemoved(member: MemberSpec): boolean {
    const { listed, old } = facts.members[member.name] ?? {};
    const host = reachableHost(observation, member.name);
    if (listed !== "unknown" || (host !== undefined && !isUnwritable(member, host))) return false;
    return old === true || recorded?.every(({ peerUrls }) => !peerUrls.includes(member.peer.url)) === true;
  }
  return spec.former.filter(isRemoved).reduce((now, { name }) => withMember(now, name, { listed: "absent" }), facts);
}

/**
 * etcd takes a member's ID from its write-ahead log, whatever its flags say. Started on a copy of another member's
 * data, it speaks for that member, which then panics. So the ID is compared before any start. Pure.
 */
import type { ListedMember } from "../../adapters/etcd/cluster.ts";
import type { Connection, MemberEndpoint } from "../../cluster-file/connection.ts";
import { compareLineage } from "../../data/lineage/compare.ts";
import type { DataIdentity } from "../../data/lineage/identity.ts";
import { reachableHost, type Observation } from "./observation.ts";

type Hosts = Pick<Observation, "hosts">;

/** The IDs in the write-ahead log on a member's host. */
export function identityOnDisk(observation: Hosts, name: string): DataIdentity {
  const data = reachableHost(observation, name)?.data;
  return data?.kind === "member" ? { clusterId: data.clusterId, memberId: data.memberId } : {};
}

/** The other members of the cluster file whose hosts have data with the same IDs. */
export function twinsOf({ members }: Connection, observation: Hosts, name: string): string[] {
  const own = identityOnDisk(observation, name);
  const isTwin = (other: DataIdentity): boolean =>
    own.memberId !== undefined && other.memberId !== undefined && compareLineage(own, other).relation !== "unrelated";
  return members
    .filter((other) => other.name !== name && isTwin(identityOnDisk(observation, other.name)))
    .map((other) => other.name);
}

/**
 * @param listed a member list of the cluster
 * @returns the other member of the cluster file whose data is on this member's host; undefined when none is known
 */
export function otherOwner(
  connection: Connection,
  observation: Hosts,
  name: string,
  listed: readonly ListedMember[],
): string | undefined {
  const { memberId } = identityOnDisk(observation, name);
  const entry = listed.find(({ id }) => id === memberId);
  const isAtEntry = ({ peer }: MemberEndpoint): boolean =>
    peer !== undefined && entry?.peerUrls.includes(peer.url) === true;
  const member = connection.members.find((one) => one.name === name);
  if (entry === undefined || member === undefined || isAtEntry(member)) return undefined;
  const owner = connection.members.find(isAtEntry)?.name;
  if (owner === undefined) return undefined;
  // Under its own name, it is a member whose address the cluster file gives to another one. But a copy that was started
  // publishes its name for the ID too.
  return entry.name !== name || twinsOf(connection, observation, name).includes(owner) ? owner : undefined;
}

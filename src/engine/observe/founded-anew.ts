/**
 * kubelet starts a member again that has lost its data, and kubeadm's flags often name only that member. It then founds
 * an empty cluster of one, leads it, and takes the writes of its API server. On the first node, that cluster even has
 * the ID of the real one. Such a member must count for nothing: neither its list, nor its leader, nor its data. Pure.
 */
import type { ListedMember } from "../../adapters/etcd/cluster.js";
import { clusterIdOf, memberIdOf } from "../../adapters/etcd/identity.js";
import type { Reachable } from "../../adapters/host/host.js";
import { specBehind, type Connection } from "../../cluster-file/connection.js";
import { isKubeadm } from "../../cluster-file/kubeadm.js";
import type { MemberSpec, Spec } from "../../cluster-file/spec.js";
import { reachableHost, type EndpointObservation, type Observation } from "./observation.js";
import { readRecovery, recoveryPath, removedBy } from "./recovery-record.js";
import { flagIn } from "./unit-flags.js";

/** The `kind` of such a member's silent endpoint. */
export const foundedAnew = "founded-anew";

/** Whether the data has the IDs that etcd derives from a list of this member alone. One that has joined has others. */
function hasFirstId({ data, node, texts }: Reachable, { peer, paths }: MemberSpec): boolean {
  const token = flagIn(texts[paths.unit] ?? "", "initial-cluster-token") ?? "etcd-cluster";
  if (data.kind !== "member" || node === undefined || node.isRestored === true) return false;
  return data.memberId === memberIdOf([peer.url], token) && data.clusterId === clusterIdOf([data.memberId]);
}

/**
 * Whether the data was created after the member's marker, or after the data of another member. Where the file system
 * keeps no such time, the other's data counts as older.
 */
function hasYoungData(
  spec: Spec,
  observation: Pick<Observation, "hosts">,
  member: MemberSpec,
  host: Reachable,
): boolean {
  const { dataSince, markedAt = Infinity } = host.node ?? {};
  const recovery =
    host.data.kind === "member" ? readRecovery(host.texts[recoveryPath(member)], host.data.clusterId) : undefined;
  // A recovery makes a cluster of one on purpose, and marks the survivor again.
  if (recovery?.survivor === member.name && recovery.phase !== "done") return false;
  const removed = recovery === undefined ? [] : removedBy(recovery);
  const isOlder = ({ data, node }: Reachable): boolean =>
    data.kind === "member" && !removed.includes(data.memberId) && (node?.dataSince ?? 0) < (dataSince ?? Infinity);
  const others = spec.members.flatMap(({ name }) =>
    name === member.name ? [] : (reachableHost(observation, name) ?? []),
  );
  return markedAt < (dataSince ?? 0) || others.some(isOlder);
}

/** What its node shows without its member list. */
export function mayBeFoundedAnew(spec: Spec, observation: Pick<Observation, "hosts">, member: MemberSpec): boolean {
  const host = reachableHost(observation, member.name);
  if (host === undefined || spec.members.length < 2) return false;
  return hasFirstId(host, member) && hasYoungData(spec, observation, member, host);
}

/** @param listed the members in its own list, from its API or its files */
export const isFoundedAnew = (
  spec: Spec,
  observation: Pick<Observation, "hosts">,
  member: MemberSpec,
  listed: readonly ListedMember[] | undefined,
): boolean => listed?.length === 1 && mayBeFoundedAnew(spec, observation, member);

export const isFounder = (endpoint: EndpointObservation | undefined): boolean =>
  endpoint?.state === "silent" && endpoint.kind === foundedAnew;

/**
 * The observation in which such members are silent.
 * @param answered what their addresses have answered, where the observation has judged that already
 */
export function withoutFounders(
  connection: Connection,
  observation: Observation,
  answered: Observation["etcd"] = observation.etcd,
): Observation {
  const spec = specBehind(connection);
  if (spec === undefined || !isKubeadm(spec)) return observation;
  const founders = spec.members.flatMap((member): [string, EndpointObservation][] => {
    const endpoint = answered[member.name];
    if (endpoint?.state !== "serving" || !isFoundedAnew(spec, observation, member, endpoint.listing?.members))
      return [];
    const why = `it was started without its data, and serves a new cluster of its own at revision ${endpoint.status.revision}`;
    return [[member.name, { state: "silent", why, kind: foundedAnew }]];
  });
  return { ...observation, etcd: { ...observation.etcd, ...Object.fromEntries(founders) } };
}

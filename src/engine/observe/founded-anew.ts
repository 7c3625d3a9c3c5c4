/**
 * kubelet starts a member again that has lost its data, and kubeadm's flags often name only that member. It then founds
 * an empty cluster of one, leads it, and takes the writes of its API server. On the first node, that cluster even has
 * the ID of the real one. Such a member must count for nothing: neither its list, nor its leader, nor its data. Pure.
 */
import type { ListedMember } from "../../adapters/etcd/cluster.js";
import type { Reachable } from "../../adapters/host/host.js";
import { specBehind, type Connection } from "../../cluster-file/connection.js";
import { isKubeadm } from "../../cluster-file/kubeadm.js";
import type { MemberSpec, Spec } from "../../cluster-file/spec.js";
import { reachableHost, type EndpointObservation, type Observation } from "./observation.js";
import { readRecovery, recoveryPath, removedBy } from "./recovery-record.js";

/** The `kind` of such a member's silent endpoint. */
export const foundedAnew = "founded-anew";

/**
 * Whether the data was created after the member's marker, or after the data of another member. That holds for members
 * that have joined, too; those list the others.
 */
function hasYoungData(spec: Spec, observation: Pick<Observation, "hosts">, member: MemberSpec): boolean {
  const host = reachableHost(observation, member.name);
  const { dataSince, markedAt = Infinity } = host?.node ?? {};
  if (host?.data.kind !== "member" || dataSince === undefined || spec.members.length < 2) return false;
  const recovery = readRecovery(host.texts[recoveryPath(member)], host.data.clusterId);
  // A recovery makes a cluster of one on purpose, and marks the survivor again before it ends.
  if (recovery?.survivor === member.name && recovery.phase !== "done") return false;
  const removed = recovery === undefined ? [] : removedBy(recovery);
  const isOlder = ({ data, node }: Reachable): boolean =>
    data.kind === "member" && !removed.includes(data.memberId) && (node?.dataSince ?? Infinity) < dataSince;
  const others = spec.members.flatMap(({ name }) =>
    name === member.name ? [] : (reachableHost(observation, name) ?? []),
  );
  return markedAt < dataSince || others.some(isOlder);
}

/** @param listed the members in its own list, from its API or its files */
export const isFoundedAnew = (
  spec: Spec,
  observation: Pick<Observation, "hosts">,
  member: MemberSpec,
  listed: readonly ListedMember[] | undefined,
): boolean => listed?.length === 1 && hasYoungData(spec, observation, member);

export const isFounder = (endpoint: EndpointObservation | undefined): boolean =>
  endpoint?.state === "silent" && endpoint.kind === foundedAnew;

/** The observation in which such members are silent. */
export function withoutFounders(connection: Connection, observation: Observation): Observation {
  const spec = specBehind(connection);
  if (spec === undefined || !isKubeadm(spec)) return observation;
  const founders = spec.members.flatMap((member): [string, EndpointObservation][] => {
    const endpoint = observation.etcd[member.name];
    if (endpoint?.state !== "serving" || !isFoundedAnew(spec, observation, member, endpoint.listing?.members))
      return [];
    const why = `it was started without its data, and serves a new cluster of its own at revision ${endpoint.status.revision}`;
    return [[member.name, { state: "silent", why, kind: foundedAnew }]];
  });
  return { ...observation, etcd: { ...observation.etcd, ...Object.fromEntries(founders) } };
}

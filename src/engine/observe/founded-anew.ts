/**
 * kubelet starts a member again that has lost its data, and kubeadm's flags often name only that member. It then founds
 * an empty cluster of one, leads it, and takes the writes of its API server. On the first node, that cluster even has
 * the ID of the real one. Such a member must count for nothing: neither its list, nor its leader, nor its data. Only
 * in a cluster of one is there nothing else to count: it then serves, and is reported.
 */
import { clusterIdOf, memberIdOf } from "../../adapters/etcd/identity.ts";
import type { Reachable } from "../../adapters/host/host.ts";
import { byHand, joined, quorate } from "../../base/errors/advice.ts";
import type { Instructions } from "../../base/errors/remedy.ts";
import { hasClusterFile, specBehind, type Connection } from "../../cluster-file/connection.ts";
import { initialMembers } from "../../cluster-file/flags/initial-cluster.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { evidenceOf, kubeSystemOf } from "../../data/lineage/collect.ts";
import { compareLineage, reasonText, wasBroughtIn } from "../../data/lineage/compare.ts";
import { identityInHistory, identityInStatus, type DataIdentity } from "../../data/lineage/identity.ts";
import { adviceFor, platformOfCluster } from "../../platforms/of-cluster.ts";
import type { World } from "../../world/world.ts";
import { defaultPeerUrl } from "../members/bootstrapped.ts";
import { asFounder, bootstrappedAnswers, foundedAnew } from "./bootstrapped-answers.ts";
import { identityOnDisk } from "./data-owner.ts";
import { dataAgeOn, isInPlace } from "./in-place.ts";
import { readMarker } from "./member-marker.ts";
import {
  reachableHost,
  servingUrl,
  type EndpointObservation,
  type Observation,
  type ServingEndpoint,
} from "./observation.ts";
import { readRecovery, recoveryPath, removedBy } from "./recovery-record.ts";
import { settingOf } from "./member-start.ts";

type Hosts = Pick<Observation, "hosts">;

/**
 * Without initial-advertise-peer-urls, etcd advertises its default. If it listens on every address, it puts its host's
 * address and its own port into that URL (UpdateDefaultClusterFromName in server/embed).
 */
function firstIdsOf(member: MemberSpec, host: Reachable): string[] {
  const token = settingOf(member, host, "initial-cluster-token") ?? "etcd-cluster";
  const detected = host.addresses.map((address) => `http://${address}:${member.peer.port}`);
  const ofOneUrl = [member.peer.url, defaultPeerUrl, ...detected].map((url) => memberIdOf([url], token));
  return member.peerUrls === undefined ? ofOneUrl : [memberIdOf(member.peerUrls, token), ...ofOneUrl];
}

/** Whether the data has the IDs that etcd derives from a list of this member alone. One that has joined has others. */
function hasFirstId(host: Reachable, member: MemberSpec): boolean {
  const { data } = host;
  if (data.kind !== "member" || !isInPlace(host) || dataAgeOn(host)?.isRestored === true) return false;
  return firstIdsOf(member, host).includes(data.memberId) && data.clusterId === clusterIdOf([data.memberId]);
}

/**
 * Whether the data was created after the member's marker, or after the data of another member. Where the file system
 * keeps no such time, the other's data counts as older.
 */
function hasYoungData(spec: Spec, observation: Hosts, member: MemberSpec, host: Reachable): boolean {
  const { dataSince, markedAt = Infinity } = dataAgeOn(host) ?? {};
  const recovery =
    host.data.kind === "member" ? readRecovery(host.texts[recoveryPath(member)], host.data.clusterId) : undefined;
  // A recovery makes a cluster of one on purpose, and marks the survivor again.
  if (recovery?.survivor === member.name && recovery.phase !== "done") return false;
  const removed = recovery === undefined ? [] : removedBy(recovery);
  const isOlder = (other: Reachable): boolean =>
    other.data.kind === "member" &&
    !removed.includes(other.data.memberId) &&
    (dataAgeOn(other)?.dataSince ?? 0) < (dataSince ?? Infinity);
  const others = spec.members.flatMap(({ name }) =>
    name === member.name ? [] : (reachableHost(observation, name) ?? []),
  );
  return markedAt < (dataSince ?? 0) || others.some(isOlder);
}

/** What its node shows without a look at its keys or its member list. */
export function mayBeFoundedAnew(spec: Spec, observation: Hosts, member: MemberSpec): boolean {
  const host = reachableHost(observation, member.name);
  return host !== undefined && hasFirstId(host, member) && hasYoungData(spec, observation, member, host);
}

/** Whether a member that was found has the IDs that etcd derives from its settings, and these are not the cluster's. */
export function hasIdsOfSettings(spec: Spec, observation: Hosts, member: MemberSpec, clusterId: string): boolean {
  const host = reachableHost(observation, member.name);
  const written = initialMembers(host && settingOf(member, host, "initial-cluster")).flatMap(
    ({ peerUrls }) => peerUrls,
  );
  // The host of another cluster may have been named by mistake. A successor is not listed, but names listed peers.
  const isListed = spec.memberList?.members.some(
    ({ name, peerUrls }) => name === member.name || [member.peer.url, ...written].some((url) => peerUrls.includes(url)),
  );
  if (spec.workload === undefined && isListed !== true) return false;
  if (host?.data.kind !== "member" || !isInPlace(host) || host.data.clusterId === clusterId) return false;
  return firstIdsOf(member, host).includes(host.data.memberId) && dataAgeOn(host)?.isRestored !== true;
}

/** Data that was restored by hand, or copied to a new disk, looks the same from outside. */
export const beganEmpty = (observation: Hosts, name: string, identity: DataIdentity): boolean =>
  !wasBroughtIn(identity, dataAgeOn(reachableHost(observation, name))?.dataSince);

const identityOf = ({ status, evidence }: ServingEndpoint): DataIdentity => ({
  ...identityInStatus(status),
  ...evidence,
});

const isAlone = (endpoint: EndpointObservation | undefined): endpoint is ServingEndpoint =>
  endpoint?.state === "serving" && endpoint.listing?.members.length === 1;

const isFoundedAnew = (spec: Spec, observation: Hosts, member: MemberSpec, endpoint: ServingEndpoint): boolean =>
  mayBeFoundedAnew(spec, observation, member) && beganEmpty(observation, member.name, identityOf(endpoint));

export const isFounder = (endpoint: EndpointObservation | undefined): boolean =>
  endpoint?.state === "silent" && endpoint.kind === foundedAnew;

/**
 * For a cluster of one, which serves whatever its directory holds.
 * @returns why the data that the member serves is not that of its marker; undefined when nothing shows that
 */
export function replacedData(
  spec: Spec,
  observation: Pick<Observation, "hosts" | "etcd">,
  name: string,
): string | undefined {
  const [member, ...others] = spec.members;
  const host = reachableHost(observation, name);
  const endpoint = observation.etcd[name];
  const marker = readMarker(host?.marker);
  if (member?.name !== name || others.length > 0 || marker === undefined || !isAlone(endpoint)) return undefined;
  const present = identityOf(endpoint);
  // The host may have been observed before a restore, and the member after it.
  if (identityOnDisk(observation, name).clusterId !== present.clusterId) return undefined;
  const marked = { clusterId: marker.clusterId, ...(marker.history && identityInHistory(marker.history)) };
  const { relation, reason } = compareLineage(marked, present);
  if (relation === "continues") return undefined;
  // Where the owner runs the member, a restore by hand is the usual way, and needs nothing of quorate.
  const isRestored = isInPlace(host) && reason?.kind === "cluster-id" && !beganEmpty(observation, name, present);
  if (reason !== undefined && reason.kind !== "recovered" && !isRestored) return reasonText(reason);
  // The marker of a new cluster has no keys to compare with.
  const madeAt = marker.history?.madeAt;
  const isNew = madeAt !== undefined && madeAt !== (host?.dataMadeAt ?? madeAt);
  if (isNew && reason === undefined && beganEmpty(observation, name, present))
    return "its directory is not the one that was marked, and nothing shows that it has the same keys";
  return isFoundedAnew(spec, observation, member, endpoint)
    ? "it has begun empty after the marker was written"
    : undefined;
}

/** Without a cluster file there is no `up`, so the data is accepted by restoring a backup of it. */
export function replacedDataStep(spec: Spec, name: string): Instructions {
  const accept = hasClusterFile(spec)
    ? byHand`or, if this data is right, keep it with ${quorate("up", "--replace-data", name)}, which accepts it in place of the earlier data`
    : byHand`or, if this data is right, back it up with ${quorate("backup", "--accept-break")}, and restore that backup so that quorate accepts the data`;
  return adviceFor(spec, byHand`run ${quorate("restore")}`, joined("; ", accept));
}

/** Milliseconds for each request. */
const deadline = 2_000;

/**
 * Adds what the keys of members that list only themselves show, where a judgement depends on it.
 * @param answered as for `withoutFounders`, which is then applied
 */
export async function withLineage(
  connection: Connection,
  { cluster }: Pick<World, "cluster">,
  observation: Observation,
  answered: Observation["etcd"] = observation.etcd,
): Promise<Observation> {
  const spec = specBehind(connection);
  if (spec === undefined) return observation;
  const etcd = { ...observation.etcd };
  const lone = { ...answered };
  const reading = spec.members.map(async (member) => {
    const { name } = member;
    const endpoint = answered[name];
    if (!isAlone(endpoint)) return;
    const history =
      spec.members.length === 1 ? readMarker(reachableHost(observation, name)?.marker)?.history : undefined;
    const api = cluster.member(servingUrl({ etcd: answered }, member));
    let evidence: ServingEndpoint["evidence"];
    // The UID is enough where there is one, and costs less than a sample of the keys.
    if (history?.kubeSystem !== undefined || mayBeFoundedAnew(spec, observation, member))
      evidence = { kubeSystem: await kubeSystemOf(api, deadline) };
    else if ((history?.sample?.anchors.length ?? 0) > 0) evidence = await evidenceOf(api, deadline);
    else return;
    lone[name] = { ...endpoint, evidence };
    const judged = etcd[name];
    if (judged?.state === "serving") etcd[name] = { ...judged, evidence };
  });
  await Promise.all(reading);
  return withoutFounders(spec, { ...observation, etcd }, lone);
}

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
  if (spec === undefined || platformOfCluster(spec).restartsWithoutData !== true || spec.members.length < 2)
    return observation;
  const founders = spec.members.flatMap((member): [string, EndpointObservation][] => {
    const endpoint = answered[member.name];
    if (!isAlone(endpoint) || !isFoundedAnew(spec, observation, member, endpoint)) return [];
    return [[member.name, asFounder(endpoint)]];
  });
  const byOtherLists = Object.entries(bootstrappedAnswers(spec, answered)).filter(
    ([name]) => dataAgeOn(reachableHost(observation, name))?.isRestored !== true,
  );
  return { ...observation, etcd: { ...observation.etcd, ...Object.fromEntries([...founders, ...byOtherLists]) } };
}

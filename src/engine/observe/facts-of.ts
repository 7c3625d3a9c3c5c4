/** Derives facts from an observation. */
import type { Connection } from "../../cluster-file/connection.ts";
import type { HostObservation, Reachable } from "../../adapters/host/host.ts";
import type { Formed } from "../../adapters/records/ledger.ts";
import { everyone, type MemberSpec, type Spec } from "../../cluster-file/spec.ts";
import { digestOf } from "../../base/files/digest.ts";
import { clusterIdOf, memberIdOf } from "../../adapters/etcd/identity.ts";
import { platformKeeps } from "../../platforms/of-cluster.ts";
import type { Facts, MemberFacts, silent, TriState } from "./facts.ts";
import { isFounder } from "./founded-anew.ts";
import { directoriesOn, mountPointsOn, placeFacts, releasesOf, unknownHost } from "./host-facts.ts";
import type { ListedMember, MemberStatus } from "../../adapters/etcd/cluster.ts";
import { isOccupied, otherUsers } from "./leftovers.ts";
import { isMarkedElsewhere, mountsOf } from "./marked-disks.ts";
import { awaitedMembers, listFacts, readListing, type Listing } from "./member-list.ts";
import { moveFacts } from "./move-facts.ts";
import { newNodeFacts } from "./new-node.ts";
import { nodeFacts } from "./node-facts.ts";
import { tlsRefusalOf } from "./failed-request.ts";
import {
  reachableHost,
  type EndpointObservation,
  type Observation,
  servingIn,
  highest,
  leadsNow,
} from "./observation.ts";
import { includesAll, joinCas } from "./trusted-cas.ts";
import { acceptedIn, readMarker } from "./member-marker.ts";
import { afterRestore, restoreFacts } from "./restore-facts.ts";
import { withOwners } from "./recovery-facts.ts";
import { authFacts } from "./auth.ts";
import { driftFacts, type ConfigFacts } from "./drift.ts";
import { isFragmented, isBelowQuota } from "./database.ts";
import { connectedMembers } from "./connections.ts";
import { sharedFacts } from "./shared-files.ts";
import { trustRoot } from "./question.ts";
import { trustFact } from "./trust-fact.ts";
import { startIn } from "./member-start.ts";
import { clientFactsOf } from "./clients/client-facts-of.ts";
import { stopsOn } from "./stop-record.ts";
import { canWriteState, isCramped } from "./writable-disks.ts";
import { lacksVariableFile } from "./secret-variables.ts";

/** The cluster ID that etcd will derive from this spec at its first start. */
export function plannedClusterId(spec: Spec): string {
  return clusterIdOf(spec.members.map((member) => memberIdOf(member.peerUrls ?? [member.peer.url], spec.token)));
}

/** @param saved labels of the recent snapshots in the operator's records */
export function factsOf(
  spec: Spec,
  observation: Observation,
  versions: readonly string[],
  formed: Formed | undefined,
  saved: readonly string[] = [],
): Facts {
  const reported = liveClusterId(observation) ?? formed?.clusterId ?? markerClusterId(observation) ?? "no";
  const clusterId = afterRestore(spec, observation, reported);
  const ours = clusterId === "no" ? plannedClusterId(spec) : clusterId;
  const listing = readListing(spec, observation);
  const context = { spec, observation, versions, clusterId: ours, isFormed: clusterId !== "no", listing };
  const known = everyone(spec)
    .filter((member) => spec.members.includes(member) || stillMatters(context, member))
    .map((member) => [member.name, memberFacts(context, member)] as const);
  const places = (spec.places ?? []).flatMap((place) => placeFacts(spec, observation, ours, place));
  const unexpected = [...listing.unexpectedMembers].map(
    ([name, entry]) => [name, unexpectedMemberFacts(context, name, entry)] as const,
  );
  return withOwners(spec, observation, formed, {
    formed: clusterId,
    alarms: alarmsOf(observation, [...listing.entries, ...listing.unexpectedMembers]),
    downgrade: downgradeOf(observation),
    ...anchorFacts(observation),
    ...clientFactsOf(spec, observation),
    saved,
    ...authFacts(spec, observation.auth, clusterId === "no"),
    members: Object.fromEntries([...known, ...places, ...unexpected]),
  });
}

const anchorFacts = ({ trustAnchors }: Observation): Pick<Facts, "trusted" | "signing"> =>
  trustAnchors === undefined ? {} : { trusted: joinCas(trustAnchors.trusted), signing: joinCas(trustAnchors.signing) };

interface FactsContext {
  readonly spec: Spec;
  readonly observation: Observation;
  readonly versions: readonly string[];
  readonly clusterId: string;
  readonly isFormed: boolean;
  readonly listing: Listing;
}

/**
 * Whether a former member still matters: etcd lists it, its host is unreachable, or its host has files of it. An
 * unreachable host may return with a unit that starts the member. Files that now belong to another cluster are ignored.
 */
function stillMatters({ spec, observation, listing, clusterId }: FactsContext, member: MemberSpec): boolean {
  const host = observation.hosts[member.name];
  // What is left on a node is for `kubeadm reset`.
  if (platformKeeps(spec, "nodes") && listing.known) return listing.entries.has(member.name);
  if (listing.entries.has(member.name) || host?.reach !== "reachable") return true;
  if (isUsedByOther(spec, member, host, observation)) return false;
  if (host.data.kind === "member") return host.data.clusterId === clusterId;
  const { unit, data } = member.paths;
  // Without a member marker, the unit counts only if it names the data folder: it may belong to another program.
  const hasUnit = startIn(host.texts[unit] ?? "").flags["data-dir"]?.value === data;
  const left = [hasUnit ? host.texts[unit] : undefined, host.stats[trustRoot(spec, member)], host.marker];
  return left.some((one) => one !== undefined) && (readMarker(host.marker)?.clusterId ?? clusterId) === clusterId;
}

/** Whether a desired member uses this machine and data folder, under another name or address in the cluster file. */
const isUsedByOther = (
  spec: Spec,
  { paths }: MemberSpec,
  { machineId }: Reachable,
  observation: Observation,
): boolean =>
  spec.members.some(
    (other) => reachableHost(observation, other.name)?.machineId === machineId && other.paths.data === paths.data,
  );

/** @param entries of the member list, by name */
export function alarmsOf(observation: Observation, entries: readonly [string, ListedMember][]): readonly string[] {
  const names = new Map(entries.map(([name, { id }]) => [id, name]));
  const alarmLists = servingIn(observation.etcd).map(({ alarms }) => alarms);
  const alarms = alarmLists.flatMap((list) => (list === "unknown" ? [] : list));
  // All members have the same alarms, so one list is enough. Without a list, it is unknown which alarms are raised.
  if (alarms.length === 0 && alarmLists.includes("unknown")) return ["UNKNOWN"];
  return [...new Set(alarms.map(({ kind, memberId }) => `${kind} ${names.get(memberId) ?? memberId}`))].sort();
}

export const downgradeOf = ({ etcd }: Observation): string =>
  servingIn(etcd).find(({ status }) => status.downgradeTarget !== "")?.status.downgradeTarget ?? "";

function unexpectedMemberFacts(context: FactsContext, name: string, entry: ListedMember): MemberFacts {
  const { spec, observation, listing } = context;
  const endpoint = endpointFacts(spec, observation, awaitedMembers(spec, listing), name);
  const corrupt = isSuspect(observation, entry);
  return {
    membership: "unexpected",
    reachable: "no",
    ...unknownHost,
    ...endpoint,
    ...listFacts(spec, true, entry),
    corrupt,
  };
}

/** Cluster ID that the serving members report; undefined when none serves or they disagree. */
function liveClusterId(observation: Observation): string | undefined {
  const ids = new Set(servingIn(observation.etcd).map(({ status }) => status.clusterId));
  return ids.size === 1 ? [...ids][0] : undefined;
}

const markerClusterId = (observation: Observation): string | undefined =>
  Object.keys(observation.hosts).flatMap(
    (name) => readMarker(reachableHost(observation, name)?.marker)?.clusterId ?? [],
  )[0];

function memberFacts(context: FactsContext, member: MemberSpec): MemberFacts {
  const { spec, observation, listing } = context;
  const host: HostObservation | undefined = observation.hosts[member.name];
  const hostFacts =
    host?.reach === "reachable"
      ? {
          reachable: "yes" as const,
          ...reachableFacts(context, member, host),
          ...sharedFacts(spec, member, host),
          ...nodeFacts(host, context.clusterId),
          ...newNodeFacts(host, member),
          ...stopFacts(member, host),
        }
      : { reachable: "no" as const, ...unknownHost };
  return {
    membership: spec.members.includes(member) ? "desired" : "former",
    ...hostFacts,
    ...restoreFacts(observation, member),
    ...endpointFacts(spec, observation, awaitedMembers(spec, listing), member.name),
    ...listFacts(spec, listing.known, listing.entries.get(member.name), member.peer.url),
    corrupt: isSuspect(observation, listing.entries.get(member.name)),
  };
}

/** A record that cannot be removed must not get in the way of a plan. It ends when the other hosts lose theirs. */
function stopFacts(member: MemberSpec, host: Reachable): Pick<MemberFacts, "stopsNoted"> {
  const stopsNoted = stopsOn(host)
    .map((stop) => stop.member)
    .sort();
  return stopsNoted.length === 0 || !canWriteState(member, host) ? {} : { stopsNoted };
}

type HostFacts = Pick<
  MemberFacts,
  | keyof typeof unknownHost
  | "sharedWith"
  | "occupied"
  | "dataDenied"
  | "move"
  | "otherOwner"
  | "mount"
  | "mountPoints"
  | "isCramped"
  | "markedElsewhere"
  | "setAside"
  | "adopted"
  | "drift"
  | "superseded"
  | "otherKeys"
  | "trustedCas"
  | "issuer"
  | "list"
>;
type EndpointFacts = Pick<MemberFacts, keyof typeof silent | "peer" | "learner" | "linksUnread" | "refusesTls">;

function reachableFacts(context: FactsContext, member: MemberSpec, host: Reachable): HostFacts {
  const { spec, observation, clusterId, isFormed, listing } = context;
  const certificates = observation.trust[member.name];
  const others = otherUsers(spec, observation, member);
  const unitText = host.texts[member.paths.unit] ?? (host.definition && JSON.stringify(host.definition));
  const up = host.service.state === "running" || host.service.state === "starting";
  const listedId = listing.entries.get(member.name)?.id;
  const isOwnData = (observed: Reachable): boolean =>
    dataFact(observed, up, clusterId, listing) === "ours" &&
    (listedId === undefined || (observed.data.kind === "member" && observed.data.memberId === listedId));
  return {
    arch: host.arch,
    user: host.userExists ? "yes" : "no",
    directories: directoriesOn(member, host),
    releases: releasesOf(member, host),
    ...(others.length > 0 && { sharedWith: others }),
    trust: trustFact(spec, host, member, certificates),
    ...(certificates?.superseded !== undefined && { superseded: certificates.superseded }),
    ...(certificates?.otherKeys !== undefined && certificates.renewable !== false && { otherKeys: true }),
    ...(certificates?.trustedCas !== undefined && { trustedCas: joinCas(certificates.trustedCas) }),
    ...(certificates?.issuers !== undefined && { issuer: issuerFact(certificates.issuers, observation) }),
    list: observation.lists?.[member.name],
    unit: unitFact(unitText, lacksVariableFile(spec, member, host)),
    enabled: host.service.enabled && !host.service.needsReload ? "yes" : "no",
    process: up ? "up" : host.service.state === "failed" ? "failed" : "stopped",
    ...configFacts(context, member, host, up),
    setAside: readMarker(host.marker)?.adopted?.dropIns,
    data: isFounder(observation.etcd[member.name]) ? "foreign" : dataFact(host, up, clusterId, listing),
    ...moveFacts(spec, member, host, isOwnData),
    ...(isOccupied(member, host, clusterId, isFormed) && { occupied: true }),
    ...(host.deniedPath !== undefined && { dataDenied: true }),
    mount: mountsOf(member, host).mount,
    ...mountPointsOn(member, host),
    ...(!up && isCramped(member, host) && { isCramped: true }),
    marker: readMarker(host.marker) === undefined ? "no" : "yes",
    ...(isMarkedElsewhere(member, host) && { markedElsewhere: true }),
  };
}

function unitFact(text: string | undefined, isIncomplete: boolean): string {
  if (text === undefined) return "absent";
  return isIncomplete ? "incomplete" : digestOf(text);
}

/** What a member that quorate did not start runs with is compared with the cluster file, if the member is its own. */
function configFacts(context: FactsContext, member: MemberSpec, host: Reachable, up: boolean): ConfigFacts {
  const { spec, observation, versions, clusterId } = context;
  const marker = readMarker(host.marker);
  const accepted = acceptedIn(marker, host.service, up);
  if (marker?.clusterId !== clusterId || host.service.config !== undefined) return accepted;
  const endpoint = observation.etcd[member.name];
  const version = endpoint?.state === "serving" ? endpoint.status.version : versions[0];
  return version === undefined ? accepted : driftFacts(spec, host, accepted, version);
}

const issuerFact = (issuers: readonly string[], { trustAnchors }: Observation): "desired" | "former" =>
  includesAll(trustAnchors?.desired ?? issuers, issuers) ? "desired" : "former";

/** Data of a member that was removed from the cluster counts as foreign: a new member cannot start with it. */
function dataFact({ data, service }: Reachable, up: boolean, clusterId: string, listing: Listing): MemberFacts["data"] {
  if (data.kind === "absent" || data.kind === "empty") return "absent";
  if (data.kind === "denied") return "unknown";
  // A member that quorate started creates its folders first and its write-ahead log shortly after.
  if (data.kind === "foreign" && up && service.config !== undefined) return "unknown";
  if (data.kind !== "member" || data.clusterId !== clusterId) return "foreign";
  return up || !listing.known || listing.ids.has(data.memberId) ? "ours" : "foreign";
}

/** @param awaited as for `connectedMembers` */
export function endpointFacts(
  spec: Connection,
  { etcd: all, stalled = [] }: Pick<Observation, "etcd" | "stalled">,
  awaited: readonly string[],
  name: string,
): EndpointFacts {
  const own: EndpointObservation | undefined = all[name];
  const serving = own?.state === "serving" ? "yes" : own?.state === "silent" ? "no" : "unknown";
  const status = own?.state === "serving" ? own.status : undefined;
  const byMetrics = serving === "yes" ? (connectedMembers(all, awaited).get(name) ?? "unknown") : serving;
  const isInferred = byMetrics === "unknown" && own?.state === "serving" && own.follows === true;
  return {
    peer: serving === "yes" ? "yes" : "unknown",
    serving,
    leader: status !== undefined && leadsNow(status, all),
    learner: status?.isLearner ?? false,
    version: status?.version ?? "",
    storage: status?.storageVersion ?? "",
    caughtUp: caughtUp(own, all),
    connected: isInferred ? "yes" : byMetrics,
    ...(serving === "yes" && stalled.includes(name) && { stalled: true }),
    ...(isInferred && { linksUnread: true }),
    ...(tlsRefusalOf(own) !== undefined && { refusesTls: true }),
    fragmented: status === undefined ? "unknown" : isFragmented(spec, status),
    belowQuota: status === undefined ? "unknown" : isBelowQuota(spec, status),
  };
}

/** Whether a CORRUPT alarm names this member. */
export const isSuspect = (observation: Observation, entry: ListedMember | undefined): true | undefined =>
  servingIn(observation.etcd)
    .flatMap(({ alarms }) => (alarms === "unknown" ? [] : alarms))
    .some(({ kind, memberId }) => kind === "CORRUPT" && memberId === entry?.id) || undefined;

/**
 * Entries that a member may lack and still count as caught up. Statuses are taken milliseconds apart, and a busy
 * cluster writes in between; a member that is really behind lacks far more.
 */
const tolerableGap = 1_000n;

/** Whether a member has caught up: only then may it be promoted, relied on, or left as the only member. */
function caughtUp(own: EndpointObservation | undefined, all: Observation["etcd"]): TriState {
  if (own === undefined || own.state === "not-asked" || own.state === "denied") return "unknown";
  if (own.state === "silent" || own.status.leaderId === "0") return "no";
  const others = servingIn(all).filter(({ status }) => status.clusterId === own.status.clusterId);
  const furthest = highest(others.map(({ status }) => status.raftAppliedIndex));
  return furthest - own.status.raftAppliedIndex <= tolerableGap && isApplying(own.status) ? "yes" : "no";
}

const isApplying = (status: MemberStatus): boolean => status.raftIndex - status.raftAppliedIndex <= tolerableGap;

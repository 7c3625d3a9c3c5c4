/** The status of the cluster as values, from an observation. */
import { alarmsOf } from "../engine/diagnosis/advice/of-members.ts";
import { isFragmented, quotaOf } from "../engine/observe/database.ts";
import { readListing } from "../engine/observe/member-list.ts";
import {
  apiServerOf,
  servingUrl,
  type Observation,
  type ServingEndpoint,
  servingIn,
  highest,
  leadsNow,
  lagOf,
} from "../engine/observe/observation.ts";
import type { MemberStatus } from "../adapters/etcd/cluster.ts";
import type { ApiServerFact } from "../adapters/host/node.ts";
import type { CrlCheck } from "../adapters/pki/authority.ts";
import { specBehind, type Connection, type MemberEndpoint } from "../cluster-file/connection.ts";
import { unseenText } from "../engine/diagnosis/verdict/members.ts";
import type { DisksByMember, MemberDisk } from "../engine/observe/member-disk.ts";

type OwnStatus = "memberId" | "version" | "dbSize" | "dbSizeInUse" | "revision" | "raftTerm" | "raftIndex";

/** The status of a member. Fields that only the member itself reports are absent when it does not. */
export interface StatusRow extends Partial<Pick<MemberStatus, OwnStatus>> {
  readonly member: string;
  readonly url: string;
  /** From the cluster file. */
  readonly zone?: string | undefined;
  /**
   * "silent": its client API does not answer. "unknown": quorate has no client certificate, or may not read the status.
   * "proxy": a gRPC proxy, whose numbers are those of any one member.
   */
  readonly role: "leader" | "follower" | "learner" | "silent" | "unknown" | "proxy";
  readonly why: string | undefined;
  /** Only without a cluster file: no endpoint leads to it, so its role is "unknown" unless the others follow it. */
  readonly unseen?: "connected" | "unconfirmed" | undefined;
  /** Quota of the database file in bytes; undefined when unknown or unlimited. */
  readonly dbSizeQuota?: bigint | undefined;
  /** So much of the database file is free that `quorate defrag` defragments it. */
  readonly fragmented: boolean;
  /** Raft entries that the member has yet to apply, up to the newest that any member has. */
  readonly lag?: bigint | undefined;
  readonly rttMilliseconds?: number | undefined;
  readonly alarms: readonly string[];
  /** The member's certificates: their earliest expiry in ISO 8601, and what is wrong with them. */
  readonly certificate:
    | { readonly state: string; readonly notAfter: string | undefined; readonly reasons: readonly string[] }
    | undefined;
  /** State of the CRL on the host. "missing": it should have one. undefined: it needs none, or is not known. */
  readonly revocations: CrlCheck | "missing" | undefined;
  /** State of its systemd unit or process. */
  readonly unit: { readonly state: string; readonly enabled: boolean; readonly restarts: number } | undefined;
  /** Only on a node of kubeadm that was observed, and has a control plane: whether its API server is ready. */
  readonly apiServer?: ApiServerFact | undefined;
  /** The disk of its data, and that of its WAL if it is another; absent when its host was not read. */
  readonly disks?: readonly MemberDisk[] | undefined;
  /** Why the host could not be observed; undefined when it was. */
  readonly host: string | undefined;
}

/** A member that is on the member list, but neither in the cluster file nor in the records. */
export interface UnexpectedRow {
  readonly member: string;
  readonly memberId: string;
  readonly started: boolean;
}

export const unexpectedRows = (connection: Connection, observation: Observation): UnexpectedRow[] =>
  [...readListing(connection, observation).unexpectedMembers].map(([member, { id, clientUrls }]) => ({
    member,
    memberId: id,
    started: clientUrls.length > 0,
  }));

export function statusRows(connection: Connection, observation: Observation, disks: DisksByMember = {}): StatusRow[] {
  const newest = highest(servingIn(observation.etcd).map(({ status }) => status.raftIndex));
  const zones = new Map(specBehind(connection)?.members.map(({ name, zone }) => [name, zone]));
  return connection.members.map((member) => ({
    ...endpointPart(connection, member, observation, newest),
    ...hostPart(member, observation),
    ...(zones.get(member.name) !== undefined && { zone: zones.get(member.name) }),
    ...(Object.hasOwn(disks, member.name) && { disks: disks[member.name] }),
  }));
}

function endpointPart(
  connection: Connection,
  member: MemberEndpoint,
  observation: Observation,
  newest: bigint,
): Omit<StatusRow, keyof HostPart> {
  const endpoint = observation.etcd[member.name];
  const named = { member: member.name, url: servingUrl(observation, member) };
  if (endpoint?.state !== "serving" && specBehind(connection) === undefined)
    return { ...named, ...unansweredPart(connection, member, observation), fragmented: false, alarms: [] };
  if (endpoint?.state !== "serving") {
    const why =
      endpoint === undefined || endpoint.state === "not-asked" ? "quorate has no client certificate yet" : endpoint.why;
    return { ...named, role: endpoint?.state === "silent" ? "silent" : "unknown", why, fragmented: false, alarms: [] };
  }
  const { status } = endpoint;
  const { memberId, version, dbSize, dbSizeInUse, revision, raftTerm, raftIndex } = status;
  return {
    ...named,
    role: roleOf(endpoint, observation),
    why: undefined,
    memberId,
    version,
    dbSize,
    // Before 3.4, a status does not have it.
    dbSizeInUse: dbSizeInUse === 0n && dbSize > 0n ? undefined : dbSizeInUse,
    dbSizeQuota: quotaOf(connection, status),
    fragmented: dbSizeInUse > 0n && isFragmented(connection, status) === "yes",
    ...{ revision, raftTerm, raftIndex },
    lag: lagOf(status, newest),
    rttMilliseconds: status.tookMilliseconds,
    alarms: alarmsOf(endpoint),
  };
}

function roleOf({ status, isProxy }: ServingEndpoint, { etcd }: Observation): StatusRow["role"] {
  if (isProxy === true) return "proxy";
  if (status.isLearner) return "learner";
  return leadsNow(status, etcd) ? "leader" : "follower";
}

/** Without a cluster file, the member list and the other members tell a little about one that gives no status. */
function unansweredPart(
  connection: Connection,
  { name }: MemberEndpoint,
  observation: Observation,
): Pick<StatusRow, "role" | "why" | "unseen" | "memberId"> {
  const id = readListing(connection, observation).entries.get(name)?.id;
  const identity = id === undefined ? {} : { memberId: id };
  const unseen = observation.unseen?.[name];
  if (unseen === undefined) {
    const endpoint = observation.etcd[name];
    const why = endpoint !== undefined && "why" in endpoint ? endpoint.why : undefined;
    return { ...identity, role: endpoint?.state === "silent" ? "silent" : "unknown", why };
  }
  const serving = servingIn(observation.etcd);
  const leads = serving.length > 0 && serving.every(({ status }) => status.leaderId === id);
  return {
    ...identity,
    role: leads ? "leader" : "unknown",
    why: unseenText(unseen),
    unseen: unseen.connected ? "connected" : "unconfirmed",
  };
}

type HostPart = Pick<StatusRow, "certificate" | "revocations" | "unit" | "apiServer" | "host">;

function hostPart(member: MemberEndpoint, observation: Observation): HostPart {
  const host = observation.hosts[member.name];
  const service = host?.reach === "reachable" ? host.service : undefined;
  const apiServer = apiServerOf(observation, member.name);
  const certificates = observation.trust[member.name];
  return {
    certificate:
      certificates === undefined
        ? undefined
        : { state: certificates.state, notAfter: certificates.notAfter, reasons: certificates.reasons },
    revocations:
      observation.lists?.[member.name] ??
      (observation.revokes === true && certificates !== undefined ? "missing" : undefined),
    unit: service && { state: service.state, enabled: service.enabled, restarts: service.restarts },
    ...(apiServer !== undefined && { apiServer }),
    host: host?.reach === "unreachable" ? host.error.message : undefined,
  };
}

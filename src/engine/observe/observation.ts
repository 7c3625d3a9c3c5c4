/** Everything that was observed at one instant. A fact may be unknown, and unknown is never "absent". */
import type { Alarm, MemberListing, MemberStatus, PeerLink } from "../../adapters/etcd/cluster.ts";
import type { MemberEndpoint } from "../../cluster-file/connection.ts";
import type { HostObservation, Reachable } from "../../adapters/host/host.ts";
import type { ApiServerFact } from "../../adapters/host/node.ts";
import type { ListedMember } from "../../cluster-file/spec.ts";
import type { DataIdentity } from "../../data/lineage/identity.ts";
import type { AuthObservation } from "./auth.ts";
import type { Endpoints } from "./health.ts";
import type { TrustAnchors, CrlCheck, CertificateCheck, InstalledCertificates } from "../../adapters/pki/authority.ts";
import type { OwnCertificate } from "../../base/tls/own-certificate.ts";
import type { ClientsObservation } from "./clients/client-observation.ts";

export interface Observation {
  /** Milliseconds since the epoch, operator's clock. */
  readonly at: number;
  /** By member name. */
  readonly hosts: Readonly<Record<string, HostObservation>>;
  readonly etcd: Readonly<Record<string, EndpointObservation>>;
  /** IDs of the members that each serving member is connected to; undefined when it did not answer. */
  readonly peers?: Readonly<Record<string, readonly string[] | undefined>>;
  /** Voters that give their status, but have not applied a proposal just now; absent when the job does not ask. */
  readonly stalled?: readonly string[] | undefined;
  /** As in `World`; absent unless it is true. */
  readonly acceptsLoggedInput?: true;
  /** Check of the certificates that each host has; no entry when it has none. */
  readonly trust: Readonly<Record<string, CertificateCheck>>;
  /** Those certificates, for the rule of new connections; absent where quorate installs none. */
  readonly certificates?: InstalledCertificates | undefined;
  /** Check of the CRL that each host has; no entry when it has none. */
  readonly lists?: Readonly<Record<string, CrlCheck>>;
  /** CAs in the file `paths.ca-copy` of each host, by fingerprint; no entry when there is no such file. */
  readonly caCopies?: Readonly<Record<string, readonly string[]>>;
  /** Whether members are to read a CRL. */
  readonly revokes?: boolean;
  /** Absent without TLS. */
  readonly trustAnchors?: TrustAnchors | undefined;
  /** This machine's certificate; absent unless quorate has issued it. */
  readonly own?: OwnCertificate | undefined;
  /** Absent when the file has no section `auth`. */
  readonly auth?: AuthObservation | undefined;
  /** The listed clients; absent when there are none, or they do not matter to the job. */
  readonly clients?: ClientsObservation | undefined;
  /** Only without a cluster file: members that no endpoint leads to, by name. They have no entry in `etcd`. */
  readonly unseen?: Readonly<Record<string, Unseen>> | undefined;
}

/** A member that cannot be asked from here. That says nothing against it. */
export interface Unseen {
  /** What happened at the URL that it advertises. */
  readonly why: string;
  /** Another member reports a connection to it, or follows it. false: that is not known. */
  readonly connected: boolean;
  /** Its own URL refuses connections, while other members answer at theirs. */
  readonly isRefused?: boolean;
}

/** The host of a member; undefined when it could not be reached. */
export function reachableHost({ hosts }: Pick<Observation, "hosts">, name: string): Reachable | undefined {
  const host = hosts[name];
  return host?.reach === "reachable" ? host : undefined;
}

/** Under another supervisor, only its ports show that a member runs. */
export const runsNoProcess = ({ listeners, service }: Reachable): boolean =>
  listeners.length === 0 && (service.state === "stopped" || service.state === "failed");

/** undefined unless the member's host is a node of kubeadm with a control plane, and was reached. */
export function apiServerOf(observation: Pick<Observation, "hosts">, name: string): ApiServerFact | undefined {
  const node = reachableHost(observation, name)?.node;
  return node === undefined || node.controlPlane.length === 0 ? undefined : node.apiServer;
}

/** The URL at which a member serves clients now: the cluster file's, unless it was found at another one. */
export function servingUrl({ etcd }: Pick<Observation, "etcd">, { name, client }: MemberEndpoint): string {
  const endpoint = etcd[name];
  return (endpoint !== undefined && "url" in endpoint ? endpoint.url : undefined) ?? client.url;
}

/** The members of the cluster file, each with the URL at which it serves now. */
export const endpointsIn = ({ members }: Endpoints, observation: Pick<Observation, "etcd">): Endpoints => ({
  members: members.map((member) => ({ name: member.name, client: { url: servingUrl(observation, member) } })),
});

/** The members that serve, each with its name and its answers. */
export const servingIn = (etcd: Observation["etcd"]): (ServingEndpoint & { readonly name: string })[] =>
  Object.entries(etcd).flatMap(([name, endpoint]) => (endpoint.state === "serving" ? [{ name, ...endpoint }] : []));

/** A leader whose disk hangs never learns that the others have elected a new one, so only the newest term counts. */
export function leadsNow(own: ServingEndpoint["status"], etcd: Observation["etcd"]): boolean {
  const claims = ({ leaderId, memberId }: typeof own): boolean => leaderId === memberId;
  const isSuccessor = ({ status }: ServingEndpoint): boolean =>
    claims(status) && status.clusterId === own.clusterId && status.raftTerm > own.raftTerm;
  return claims(own) && !servingIn(etcd).some(isSuccessor);
}

/** The highest of several Raft indexes; 0 when there is none. */
export const highest = (indexes: readonly bigint[]): bigint =>
  indexes.reduce((most, one) => (one > most ? one : most), 0n);

/** Raft entries that a member has yet to apply; undefined before 3.4, whose status does not tell. */
export const lagOf = (status: Pick<MemberStatus, "version" | "raftAppliedIndex">, newest: bigint): bigint | undefined =>
  status.raftAppliedIndex === 0n && /^3\.[0-3]\./.test(status.version) ? undefined : newest - status.raftAppliedIndex;

/** Whether a request to a member got no answer at all, not even a refusal. */
export const isTimeout = (failure: {
  readonly kind?: string | undefined;
  readonly code?: string | undefined;
}): boolean => failure.kind === "deadline" || (failure.kind === "unreachable" && failure.code === undefined);

/** This machine or a router on the way has said so. A firewall may answer alike, and so may the router of a host that is off. */
export const isNoRoute = ({ code = "" }: { readonly code?: string | undefined }): boolean =>
  ["ENETUNREACH", "EHOSTUNREACH", "ENETDOWN", "EHOSTDOWN"].includes(code);

/** Nothing came back from the member's address, so it may serve others. */
export const isUnreached = (failure: Parameters<typeof isTimeout>[0]): boolean =>
  isTimeout(failure) || isNoRoute(failure);

export type ServingEndpoint = Extract<EndpointObservation, { state: "serving" }>;

/** What one member's client API answered. */
export type EndpointObservation =
  | {
      readonly state: "serving";
      /** URL of the request; absent when it is that of the cluster file. */
      readonly url?: string;
      readonly status: MemberStatus;
      /** The member's own view (a serializable read); undefined when the request failed. */
      readonly listing: MemberListing | undefined;
      /** unknown: the status mentions an alarm, but the alarms could not be listed. */
      readonly alarms: readonly Alarm[] | "unknown";
      /** What its keys show of its history; only read from a member that lists only itself. */
      readonly evidence?: Pick<DataIdentity, "kubeSystem" | "sample"> | undefined;
      /** Connections with its peers; absent when not observed, or when the metrics could not be read. */
      readonly links?: readonly PeerLink[] | undefined;
      /** Its own answers show that it works with a leader. It is asked only while the `links` of a member are absent. */
      readonly follows?: true | undefined;
      /** A gRPC proxy, which hides the members. The status is that of any one of them, and there is no `listing`. */
      readonly isProxy?: true;
      /** URL of another process that has the same member ID, and counts as the member. */
      readonly twinOf?: string;
    }
  | {
      readonly state: "silent";
      readonly why: string;
      readonly kind: string;
      /** Code of the underlying error, such as CERT_HAS_EXPIRED or E_SSH_DENIED. */
      readonly code?: string;
      /** It has refused the login because it knows no leader. */
      readonly isLeaderless?: true;
      /** It has closed the connection right after it saw quorate's certificate, as it does for one on its CRL. */
      readonly isAfterHandshake?: true;
      readonly url?: string;
    }
  /** The member serves, but refuses its status to this user, because authentication is enabled. */
  | { readonly state: "denied"; readonly why: string }
  /** Nothing was requested, because there is no client certificate; the member's state is unknown. */
  | { readonly state: "not-asked" };

/** `etcd` and `unseen` have the members of the list, and nothing else. */
export interface ListedObservation extends Observation {
  /** Absent with a cluster file. */
  readonly listed?: {
    /** undefined when no endpoint returns it. */
    readonly listing: MemberListing | undefined;
    /** Only a gRPC proxy answers. It then stands for the one member in `entries`. */
    readonly isHidden?: boolean;
    /** By the member's name. */
    readonly entries: Readonly<Record<string, ListedMember>>;
    /** Members that have answered a linearizable read: they are not paused, and reach a leader with a quorum. */
    readonly reading: readonly string[];
    /** By URL: endpoints that lead to none of the members. */
    readonly unmatched: Readonly<Record<string, EndpointObservation>>;
  };
}

/** The text of a file that was asked for; undefined when the file is absent or the host is unreachable. */
export const textOn = (host: HostObservation | undefined, path: string): string | undefined =>
  host?.reach === "reachable" ? host.texts[path] : undefined;

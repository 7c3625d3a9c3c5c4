/** The evidence that an observation has anyway, so that whoever has one can ask the judges. Pure. */
import { EtcdError, type ListedMember, type Listener } from "../../../adapters/etcd/cluster.ts";
import type { HostObservation } from "../../../adapters/host/host.ts";
import { specBehind, type Connection } from "../../../cluster-file/connection.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { freshest, readListing } from "../../observe/member-list.ts";
import {
  isTimeout,
  reachableHost,
  servingUrl,
  type Observation,
  type ServingEndpoint,
} from "../../observe/observation.ts";
import type { MemberRevision } from "../../observe/revisions.ts";
import type { ClusterVerdict } from "../../observe/verdict.ts";
import { accessTo } from "./access.ts";
import type { ApiEvidence, StatusEvidence } from "./api-evidence.ts";
import { described } from "./certificates.ts";
import type { ClusterEvidence, MemberEvidence } from "./cluster-evidence.ts";
import { comparedOf, unfinishedIn } from "./compared.ts";
import type { LoginEvidence } from "./installation-evidence.ts";
import { evidenceOn, leavesOn, serviceOf } from "./of-installation.ts";
import { standingStop } from "../../observe/stop-record.ts";
import { certificatesInPem } from "../../../base/tls/parse.ts";
import { isSignedBy } from "../../../base/tls/issuer.ts";

/** Whatever is missing here is unknown, so fewer causes are found, but no wrong ones. */
export interface Observed {
  readonly spec: Connection;
  /** Causes between members need hosts that were observed with `log`. */
  readonly observation: Pick<Observation, "at" | "hosts" | "etcd" | "unseen">;
  /** The result of a read and a proposal by member; none is sent to a learner, or where no leader can be expected. */
  readonly reads?: Readonly<Record<string, Read | undefined>>;
  /** quorate's own certificate and the CAs that it trusts, in PEM. */
  readonly client?: { readonly ca?: string | undefined; readonly cert?: string | undefined } | undefined;
  readonly own?: LoginEvidence["own"];
  /** By member: the certificates that its listeners present, in PEM. */
  readonly served?: Readonly<Record<string, string>>;
  /** By member: what listens at its client URL, where its calls fail. */
  readonly listeners?: Readonly<Record<string, Listener | undefined>>;
  /** By member: whether it has a leader, where it does not complete a login. */
  readonly led?: Readonly<Record<string, boolean | undefined>>;
  /** Of the members that commit; absent when they have the same, or were not compared. */
  readonly revisions?: readonly MemberRevision[] | undefined;
  /** Members that count a proposal as applied, and never answer it. */
  readonly skipping?: readonly string[] | undefined;
  /** By member: why quorate's last TLS handshake with its peer port failed. */
  readonly peerTlsErrors?: Readonly<Record<string, string | undefined>>;
}

export type Read = { readonly tookMilliseconds: number } | EtcdError;

/** What a verdict is decided from. */
export interface Answers extends Observed {
  readonly observation: Observation;
  readonly reads: NonNullable<Observed["reads"]>;
}

export function evidenceOf(observed: Observed, verdict?: ClusterVerdict): ClusterEvidence {
  const answers: Answers = { reads: {}, ...observed, observation: { ...observed.observation, trust: {} } };
  const { spec, observation } = answers;
  const { entries, unexpectedMembers } = readListing(spec, observation);
  const members = [
    ...spec.members.map(({ name }) => memberOf(answers, name, entries.get(name))),
    ...[...unexpectedMembers].map(([name, entry]) => ({ ...memberOf(answers, name, entry), isUnexpected: true })),
  ];
  const listed = freshest(observation)?.members.map(({ id, name, isLearner, peerUrls, clientUrls }) => {
    return { id, name, isLearner, peerUrls, clientUrls };
  });
  return {
    at: observation.at,
    cluster: spec.name,
    access: accessTo(spec),
    login: loginOf(observed),
    sources: [],
    verdict,
    listed,
    ...(spec.memberList !== undefined && spec.memberList.source !== "answer" && { memberList: spec.memberList }),
    members,
    unfinished: unfinishedIn(specBehind(spec)?.members ?? [], observation),
  };
}

export function loginOf({ spec, client, own }: Pick<Observed, "spec" | "client" | "own">): LoginEvidence {
  const tls = specBehind(spec)?.tls;
  const hasOneCa = tls !== undefined && tls.peerCa === undefined;
  return {
    certificate: certificatesInPem(client?.cert).map(described)[0],
    ...(own !== undefined && { own }),
    user: spec.login?.user?.name,
    isToken: spec.login?.user?.isToken,
    isOfFile: spec.file !== undefined,
    here: spec.file === undefined ? spec.here : undefined,
    peerAuthorities: hasOneCa ? certificatesInPem(client?.ca).map(described) : undefined,
  };
}

function memberOf(answers: Answers, name: string, entry: ListedMember | undefined): MemberEvidence {
  const { spec, observation } = answers;
  const file = specBehind(spec);
  const desired = file?.members.find((one) => one.name === name);
  const known = spec.members.find((one) => one.name === name) ?? { name, client: { url: entry?.clientUrls[0] ?? "" } };
  const endpoint = observation.etcd[name];
  const status = endpoint?.state === "serving" ? endpoint.status : undefined;
  const host = observation.hosts[name];
  const stored = host?.reach === "reachable" && host.data.kind === "member" ? host.data : undefined;
  const [client, peer] = certificatesInPem(answers.served?.[name]).map(described);
  const member: MemberEvidence = {
    name,
    id: status?.memberId ?? stored?.memberId ?? entry?.id,
    clusterId: status?.clusterId ?? stored?.clusterId,
    version: status?.version,
    api: apiOf(answers, name, servingUrl(observation, known)),
    served: client && { client, peer },
    issuers: status === undefined ? issuersOf(answers, name) : undefined,
    peerTlsError: answers.peerTlsErrors?.[name],
    compared: comparedOf(answers, name),
  };
  if (file === undefined || desired === undefined) return member;
  const stop = standingStop(observation, name);
  return {
    ...member,
    ...(stop && { stop }),
    api: withFailureOfTunnel(member.api, desired, host),
    ...(host && evidenceOn(file, desired, host, observation.at)),
    service: serviceOf(file, desired),
  };
}

/** A request through a tunnel may time out before ssh has said why it fails. The host's own session waits longer. */
function withFailureOfTunnel(
  api: ApiEvidence | undefined,
  { host: way }: MemberSpec,
  host: HostObservation | undefined,
): ApiEvidence | undefined {
  const isTunnelled = way.kind === "ssh" && way.ports === "tunnel";
  if (!isTunnelled || api?.state !== "silent" || !isTimeout(api) || host?.reach !== "unreachable") return api;
  return { ...api, why: host.error.message, code: host.error.code };
}

/** Those of quorate's CAs that have issued the member's certificate; all of them, where none of its own was seen. */
function issuersOf({ spec, observation, client, served }: Answers, name: string): MemberEvidence["issuers"] {
  const file = specBehind(spec);
  const desired = file?.members.find((one) => one.name === name);
  const host = reachableHost(observation, name);
  const installed = file && desired && host ? leavesOn(file, desired, host) : [];
  const [leaf] = [...installed, ...certificatesInPem(served?.[name])];
  return certificatesInPem(client?.ca)
    .filter((ca) => leaf === undefined || isSignedBy(leaf, ca))
    .map(described);
}

function apiOf({ observation, reads, listeners, led }: Answers, name: string, url: string): ApiEvidence | undefined {
  const endpoint = observation.etcd[name];
  const unseen = observation.unseen?.[name];
  if (unseen !== undefined) return { state: "unseen", url, why: unseen.why };
  if (endpoint === undefined) return undefined;
  if (endpoint.state === "not-asked")
    return { state: "unseen", url, why: "quorate has no client certificate yet", kind: "not-asked" };
  if (endpoint.state === "denied") return { state: "denied", url, why: endpoint.why };
  if (endpoint.state === "serving") return statusOf(endpoint, url, reads[name]);
  const { why, kind, code } = endpoint;
  const isAfterHandshake = endpoint.isAfterHandshake === true && listeners?.[name] !== "peer-port";
  const probed = { listener: listeners?.[name], hasLeader: led?.[name] };
  return { state: "silent", url, why, kind, code, ...probed, ...(isAfterHandshake && { isAfterHandshake }) };
}

const ifReported = (value: bigint): number | undefined => (value > 0n ? Number(value) : undefined);

function statusOf(endpoint: ServingEndpoint, url: string, read: Read | undefined): StatusEvidence {
  const { status, alarms, links, isProxy } = endpoint;
  return {
    state: "serving",
    url,
    leaderId: status.leaderId === "0" ? undefined : status.leaderId,
    isLearner: status.isLearner,
    ...(isProxy && { isProxy }),
    raftTerm: Number(status.raftTerm),
    raftIndex: Number(status.raftIndex),
    appliedIndex: ifReported(status.raftAppliedIndex),
    revision: Number(status.revision),
    databaseBytes: Number(status.dbSize),
    inUseBytes: ifReported(status.dbSizeInUse),
    quotaBytes: ifReported(status.dbSizeQuota),
    alarms: alarms === "unknown" ? undefined : alarms.map(({ memberId, kind }) => ({ memberId, kind })),
    read: read instanceof EtcdError ? { error: read.message } : read && { tookMs: read.tookMilliseconds },
    connectedTo: links?.filter(({ active }) => active).map(({ to }) => to),
  };
}

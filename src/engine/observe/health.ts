/** Checks health: a read and a proposal through every member, its alarms, and the leader that it reports. */
import type { Connection } from "../../cluster-file/connection.ts";
import { milliseconds as now } from "../../base/time/monotonic.ts";
import { within } from "../../base/time/within.ts";
import {
  asEtcdError,
  EtcdError,
  hasFullStatus,
  ifEtcdFails,
  type Alarm,
  type Cluster,
  type Member,
  type MemberStatus,
} from "../../adapters/etcd/cluster.ts";
import { ProposalFailed, proveCommit } from "./commit.ts";
import { compareRevisions, doRevisionsDiffer } from "./revisions.ts";
import { findTwins } from "./twins.ts";
import type { ClusterVerdict } from "./verdict.ts";

export interface MemberHealth {
  readonly name: string;
  readonly url: string;
  readonly healthy: boolean;
  /** Duration of the read; of all requests to the member when it is unhealthy. */
  readonly tookMilliseconds: number;
  /** Why the member is not healthy, in the words of etcdctl. */
  readonly error: string | undefined;
  readonly alarms: readonly Alarm[];
  /** etcd gives its alarms only to root, so `alarms` says nothing, and `healthy` rests on the read alone. */
  readonly areAlarmsDenied?: true;
  /** undefined when the member did not report it. */
  readonly status: MemberStatus | undefined;
  /** The failure of the connection, when the member gave no answer at all. */
  readonly unreached?: EtcdError;
}

export interface Health {
  readonly members: readonly MemberHealth[];
  /** Every member is healthy, and all agree on cluster and leader. */
  readonly healthy: boolean;
  /** Name of the member that all report as the leader. */
  readonly leader: string | undefined;
  /** Findings about the cluster as a whole or about single members: learners, disagreement, members that lag behind. */
  readonly remarks: readonly string[];
  /** The state of the cluster with its causes, when something is wrong, or a run is unfinished. */
  readonly verdict?: ClusterVerdict;
}

/** Milliseconds for one member, as etcdctl's command timeout. With a busy disk, a working member may need seconds. */
export const healthDeadline = 5_000;

/** That, or the `--command-timeout` of the connection. */
export const deadlineOf = ({ timeouts }: Pick<Connection, "timeouts">): number => timeouts?.commandMs ?? healthDeadline;

/** Entries that a member may lack before it is reported as behind; a few hundred are normal under load. */
const lagTolerated = 5_000n;

/** The members to check. */
export type Endpoints = Pick<Connection, "members">;

/** Milliseconds to wait for all connections before the timed reads start, so that no TLS handshake delays a read. */
const assembly = 250;

/** Checks all members in parallel. Never rejects because of a member. @param deadline milliseconds per member */
export async function proveHealth(
  { members }: Endpoints,
  cluster: Cluster,
  deadline = healthDeadline,
): Promise<Health> {
  const asked = members.map(({ name, client: { url } }) => {
    const member = cluster.member(url);
    const startedAt = now();
    const reached = member.connect(deadline).catch(asEtcdError);
    const status = member.status(deadline).catch(asEtcdError);
    return { name, url, member, startedAt, reached, status };
  });
  await within(assembly, Promise.all(asked.map(({ reached }) => reached)), undefined);
  const proofs = await Promise.all(asked.map((one) => proveMember(one, deadline)));
  const settled = await withSettledLeader(proofs, cluster, deadline);
  const answering = settled.flatMap(({ url, status }) => (status === undefined ? [] : [{ url, status }]));
  return judgeHealth(settled, await findTwins(answering, cluster, deadline));
}

/** The statuses are older than the proposals, which may have waited for an election. */
async function withSettledLeader(
  proofs: readonly MemberHealth[],
  cluster: Cluster,
  deadline: number,
): Promise<readonly MemberHealth[]> {
  const leaders = new Set(proofs.flatMap(({ healthy, status }) => (healthy ? (status?.leaderId ?? []) : [])));
  if (leaders.size <= 1 && !leaders.has("0")) return proofs;
  return Promise.all(
    proofs.map(async (proof) => {
      if (!proof.healthy) return proof;
      return { ...proof, status: await cluster.member(proof.url).status(deadline).catch(ifEtcdFails(proof.status)) };
    }),
  );
}

/** Healthy, and without a sign that the members' data differs. Asks nothing when they have the same revision. */
export async function isSound({ healthy, members }: Health, cluster: Cluster): Promise<boolean> {
  if (!healthy || new Set(members.map(({ status }) => status?.revision)).size <= 1) return healthy;
  const endpoints = members.map(({ name, url }) => ({ name, client: { url } }));
  return !doRevisionsDiffer(await compareRevisions(endpoints, cluster));
}

interface Asked {
  readonly name: string;
  readonly url: string;
  readonly member: Member;
  readonly startedAt: number;
  /** Resolves to the error when the member could not be connected. */
  readonly reached: Promise<EtcdError | void>;
  readonly status: Promise<MemberStatus | EtcdError>;
}

async function proveMember(
  { name, url, member, startedAt, reached, status }: Asked,
  deadline: number,
): Promise<MemberHealth> {
  const unreached = await reached;
  const left = Math.max(1, deadline - (now() - startedAt));
  const read = unreached ?? proveCommit(member, left);
  const statusAnswer = await status;
  const base = { name, url, alarms: [], status: statusAnswer instanceof EtcdError ? undefined : statusAnswer };
  const failed = (error: EtcdError): MemberHealth => ({
    ...base,
    healthy: false,
    tookMilliseconds: now() - startedAt,
    // etcdctl has only these words for a proposal that fails.
    error: error instanceof ProposalFailed ? "Unable to fetch the alarm list" : error.parts.reason,
  });
  // A refusal is an answer too: the member runs, and may still allow the read.
  if (statusAnswer instanceof EtcdError && statusAnswer.kind !== "status")
    return { ...failed(statusAnswer), unreached: statusAnswer };
  const proof = await read;
  if (proof instanceof EtcdError) return failed(proof);
  const { tookMilliseconds, alarms } = proof;
  if (alarms === undefined)
    return { ...base, healthy: true, tookMilliseconds, error: undefined, areAlarmsDenied: true };
  // Like etcdctl, this treats every member as unhealthy while the cluster has an alarm.
  const error = alarms.length === 0 ? undefined : formatAlarms(alarms);
  return { ...base, healthy: error === undefined, tookMilliseconds, error, alarms };
}

/** With the trailing space that etcdctl prints (etcdctl/ctlv3/command/ep_command.go). */
const formatAlarms = (alarms: readonly Alarm[]): string =>
  `Active Alarm(s): ${alarms.map(({ kind }) => `${kind} `).join("")}`;

const onlyReads = "only reads were checked: this etcd gives its alarms only to a user with the role root";

/** Pure: combines the answers of all members. @param twins as from `findTwins` */
export function judgeHealth(members: readonly MemberHealth[], twins: ReadonlyMap<string, string> = new Map()): Health {
  const answers = members.flatMap(({ name, status }) => (status === undefined ? [] : [{ name, status }]));
  const nameOf = (id: string): string => answers.find(({ status }) => status.memberId === id)?.name ?? `member ${id}`;
  const leaders = new Set(answers.map(({ status }) => status.leaderId));
  const clusters = new Set(answers.map(({ status }) => status.clusterId));
  const [only = "0"] = leaders;
  const agreed = leaders.size === 1 && only !== "0";
  const newest = answers.reduce((most, { status }) => (status.raftIndex > most ? status.raftIndex : most), 0n);
  const disagreement = [
    ...(clusters.size > 1
      ? [
          `the members belong to different clusters: ${answers.map(({ name, status }) => `${name} to ${status.clusterId}`).join(", ")}`,
        ]
      : []),
    ...(leaders.size > 1
      ? [
          `the members disagree about the leader: ${answers.map(({ name, status }) => `${name} reports ${status.leaderId === "0" ? "none" : nameOf(status.leaderId)}`).join(", ")}`,
        ]
      : []),
    ...(leaders.size === 1 && only === "0" ? ["there is no leader"] : []),
    ...[...twins].map(([twin, first]) => `${twin} and ${first} are two processes with one member ID`),
  ];
  const remarks = answers.flatMap(({ name, status }) => [
    ...(status.isLearner ? [`${name} is a learner and has no vote`] : []),
    ...(hasFullStatus(status) && newest - status.raftAppliedIndex > lagTolerated
      ? [`${name} is ${newest - status.raftAppliedIndex} entries behind`]
      : []),
    ...status.errors.map((error) => `${name} reports: ${error}`),
  ]);
  return {
    members,
    healthy: members.every(({ healthy }) => healthy) && disagreement.length === 0,
    leader: agreed ? nameOf(only) : undefined,
    remarks: [...disagreement, ...remarks, ...(members.some((one) => one.areAlarmsDenied) ? [onlyReads] : [])],
  };
}

/**
 * Whether an observation must request the alarm list. That is a Raft proposal: every member writes it to disk, and reads
 * wait for it. The status is cheap, and lists alarms as errors (server/etcdserver/api/v3rpc/maintenance.go).
 */
export const mentionsAlarm = (status: MemberStatus): boolean =>
  !hasFullStatus(status) || status.errors.some((error) => /\balarm:/.test(error));

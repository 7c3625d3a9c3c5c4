/** Whether each voter applies a proposal now, on which the verdict and the plans rest alike. Changes no key. */
import { asEtcdError, EtcdError, ifEtcdFails, type Cluster, type MemberStatus } from "../../adapters/etcd/cluster.ts";
import { refusalIn } from "../../adapters/etcd/keys/error-names.ts";
import type { Connection, MemberEndpoint } from "../../cluster-file/connection.ts";
import { ProposalFailed, proveCommit, type Committed } from "./commit.ts";
import { deadlineOf } from "./health.ts";
import { freshest } from "./member-list.ts";
import { servingIn, type Observation } from "./observation.ts";
import { perMember } from "./observe.ts";
import { quorumOf } from "./quorum.ts";

/** A voter that has given its status, with the URL at which it did. */
export interface Voter extends MemberEndpoint {
  readonly status: MemberStatus;
  readonly isProxy: boolean;
}

type Proof = Committed | EtcdError;

export interface Proposals {
  readonly voters: readonly Voter[];
  /** By name. A voter that was not asked for lack of a leader has no entry. */
  readonly reads: Readonly<Record<string, Proof>>;
  /** Voters that pass over new entries. */
  readonly skipping: string[];
}

/** A read and a proposal through each voter. @param deadline per request, in ms */
export async function proposeThroughVoters(
  connection: Connection,
  cluster: Cluster,
  observation: Observation,
  deadline: number,
): Promise<Proposals> {
  const prove = (voters: readonly Voter[]): Promise<Record<string, Proof>> =>
    perMember(voters, ({ client }) => proveCommit(cluster.member(client.url), deadline));
  const earlier = votersIn(connection, observation);
  // Without a leader the read would only wait for its timeout.
  const first = await prove(earlier.filter(hasLeader));
  if (!Object.values(first).every(isMissed)) return { voters: earlier, reads: first, skipping: [] };
  // One missed answer shows nothing: the machine may be busy, or an election under way.
  const later = await withNewStatuses(earlier, cluster, deadline);
  const reads = await prove(canElect(later, observation) ? later : later.filter(hasLeader));
  const voters = await withNewStatuses(later, cluster, deadline);
  const skipping = voters.filter((voter) => skipsEntries(voter, earlier, reads)).map(({ name }) => name);
  return { voters, reads, skipping };
}

/** Sets `stalled` anew. Voters that are no quorum, or know no leader, are known not to serve, and are not asked. */
export async function withStalled<O extends Observation>(
  connection: Connection,
  cluster: Cluster,
  observation: O,
): Promise<O> {
  if (!canElect(votersIn(connection, observation).filter(hasLeader), observation))
    return { ...observation, stalled: [] };
  const deadline = deadlineOf(connection);
  const { voters, reads } = await proposeThroughVoters(connection, cluster, observation, deadline);
  const isStalled = await perMember(voters, async ({ name, client }) => {
    const read = reads[name];
    if (read === undefined || isMissed(read)) return true;
    if (!(read instanceof EtcdError) && read.alarms !== undefined) return false;
    // The alarms are refused before the proposal. The list of roles is proposed too, and refused only when applied.
    const answer = await cluster.member(client.url).auth.roles(deadline).catch(asEtcdError);
    return answer instanceof EtcdError && isMissed(answer);
  });
  return { ...observation, stalled: Object.keys(isStalled).filter((name) => isStalled[name]) };
}

/** A refused login is an answer. */
export const isMissed = (read: Proof): boolean => read instanceof EtcdError && refusalIn(read.message) === undefined;

/** A learner refuses reads and proposals. */
function votersIn({ members }: Connection, { etcd }: Observation): Voter[] {
  return servingIn(etcd).flatMap(({ name, url, status, isProxy = false }) => {
    const at = url ?? members.find((member) => member.name === name)?.client.url;
    return at === undefined || status.isLearner ? [] : [{ name, client: { url: at }, status, isProxy }];
  });
}

const hasLeader = ({ status }: Voter): boolean => status.leaderId !== "0";

function canElect(voters: readonly Voter[], observation: Observation): boolean {
  const listed = freshest(observation)?.members.filter(({ isLearner }) => !isLearner);
  return listed !== undefined && voters.length >= quorumOf(listed.length);
}

const withNewStatuses = (voters: readonly Voter[], cluster: Cluster, deadline: number): Promise<Voter[]> =>
  Promise.all(
    voters.map(async (voter) => {
      const now = await cluster.member(voter.client.url).status(deadline).catch(ifEtcdFails(undefined));
      if (now?.memberId !== voter.status.memberId) return voter;
      // The sizes may have been completed from the metrics.
      const { dbSizeQuota, dbSizeInUse } = voter.status;
      return { ...voter, status: { ...now, dbSizeQuota, dbSizeInUse } };
    }),
  );

/** etcd passes over entries whose index its database has already, and nobody gets an answer for them. */
function skipsEntries({ name, status }: Voter, earlier: readonly Voter[], reads: Record<string, Proof>): boolean {
  const before = earlier.find((voter) => voter.name === name)?.status;
  if (before === undefined || !(reads[name] instanceof ProposalFailed)) return false;
  const hasApplied = status.raftAppliedIndex > before.raftAppliedIndex && status.raftAppliedIndex === status.raftIndex;
  return hasApplied && status.revision === before.revision && status.raftIndex < status.revision;
}

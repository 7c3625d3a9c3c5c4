/** Chooses the member that a snapshot is taken from. */
import { QuorateError } from "../errors/errors.js";
import { asEtcdError, EtcdError, type Member, type MemberStatus } from "../etcd/cluster.js";

export interface Source {
  readonly name: string;
  readonly member: Member;
  readonly status: MemberStatus;
}

/** Milliseconds for each request. */
const deadline = 5_000;

/**
 * The healthy members, the best source first: followers before the leader, then the most advanced. Each has answered a
 * linearizable read, so it has every write that was acknowledged before. A NOSPACE alarm does not prevent a backup.
 * @throws QuorateError E_NO_QUORUM, E_CORRUPT, E_SNAPSHOT
 */
export async function sourcesAmong(members: readonly Omit<Source, "status">[]): Promise<[Source, ...Source[]]> {
  const ask = async ({ name, member }: Omit<Source, "status">): Promise<Source> => {
    await member.proveQuorum(deadline);
    return { name, member, status: await member.status(deadline) };
  };
  const answers = await Promise.all(members.map((one) => ask(one).catch(asEtcdError)));
  const serving = answers.filter((answer): answer is Source => !(answer instanceof EtcdError));
  if (serving[0] === undefined)
    throw new QuorateError("E_NO_QUORUM", "no member answers a linearizable read, so no backup was taken", {
      found: answers.map((answer) => asEtcdError(answer).message).join("; "),
    });
  if (new Set(serving.map(({ status }) => status.clusterId)).size > 1)
    throw new QuorateError("E_SNAPSHOT", "the members belong to different clusters");
  const alarms = serving.some(({ status }) => status.errors.length > 0) ? await serving[0].member.alarms(deadline) : [];
  const corrupt = alarms.filter(({ kind }) => kind !== "NOSPACE").map(({ memberId }) => memberId);
  const leads = ({ status }: Source): number => Number(status.leaderId === status.memberId);
  const [best, ...rest] = serving
    .filter(({ status }) => !corrupt.includes(status.memberId) && !corrupt.includes("0"))
    .sort((a, b) => leads(a) - leads(b) || Number(b.status.raftAppliedIndex - a.status.raftAppliedIndex));
  if (best === undefined) throw new QuorateError("E_CORRUPT", "a CORRUPT alarm concerns every member that answers");
  return [best, ...rest];
}

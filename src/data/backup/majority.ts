/** Finds the members that belong to the cluster's present majority. Their data is not compared here. */
import { asEtcdError } from "../../adapters/etcd/cluster.ts";
import { deadline, isSlow, NoSoundSource, reaches, type Answers, type PassedOver, type Source } from "./source.ts";

/** The part of the cluster that has the quorum. */
export interface Majority {
  /** Its members that serve and have `revision`. */
  readonly serving: readonly Source[];
  /** Those of them that no alarm names, the best source first: followers before the leader, then the most advanced. */
  readonly sources: readonly [Source, ...Source[]];
  /** How many voters take part in the comparison, and how many of them are a majority. */
  readonly voters: number;
  readonly quorum: number;
  /** The highest revision that a majority has reported. */
  readonly revision: bigint;
  readonly passedOver: readonly PassedOver[];
}

/**
 * A NOSPACE alarm does not prevent a backup.
 * @param isPartial the endpoints need not lead to a majority. A linearizable read shows that there is one; if fewer
 * members answer, only these are compared
 * @throws NoSoundSource E_NO_QUORUM, E_CORRUPT, E_SNAPSHOT; EtcdError
 */
export async function majorityAmong(answers: Answers, { isPartial = false } = {}): Promise<Majority> {
  const together = largestGroup(answers);
  const passedOver = [...answers.silent, ...outsiders(answers, together)];
  const [first] = together;
  if (first === undefined && answers.isolated.some(isSlow))
    throw new NoSoundSource("E_SNAPSHOT", "there is a leader, but no member has answered a read in time", passedOver);
  if (first === undefined) {
    const why = "no member answers a linearizable read";
    const hasVoter = [...answers.serving, ...answers.isolated].some(({ status }) => !status.isLearner);
    throw new NoSoundSource("E_NO_QUORUM", why, passedOver, hasVoter ? undefined : []);
  }
  const listed = first.listed.filter(({ isLearner }) => !isLearner).length;
  const isMinority = listed === 0 || 2 * together.length <= listed;
  const voters = isPartial && isMinority ? together.length : listed;
  const quorum = Math.floor(voters / 2) + 1;
  const revision = together.map(({ status }) => status.revision).sort((a, b) => Number(b - a))[quorum - 1];
  if (revision === undefined) {
    const why = `only ${together.length} of ${voters} voters can be read, so their data cannot be compared with a majority`;
    throw new NoSoundSource("E_SNAPSHOT", why, passedOver);
  }
  const lagging = await laggingAmong(together, revision);
  const serving = together.filter(({ name }) => !lagging.some(({ member }) => member === name));
  const alarmed = await alarmedAmong(serving);
  passedOver.push(...lagging, ...alarmed);
  const [best, ...rest] = serving.filter(({ name }) => !alarmed.some(({ member }) => member === name)).sort(bestFirst);
  if (best === undefined)
    throw new NoSoundSource("E_CORRUPT", "a CORRUPT alarm concerns every member that answers", passedOver);
  return { serving, sources: [best, ...rest], voters, quorum, revision, passedOver };
}

const leads = ({ status }: Source): number => Number(status.leaderId === status.memberId);

const bestFirst = (a: Source, b: Source): number =>
  leads(a) - leads(b) || Number(b.status.raftAppliedIndex - a.status.raftAppliedIndex);

/** The list is empty behind a proxy that hides it. */
const lists = ({ listed, status }: Source, other: Source): boolean =>
  status.clusterId === other.status.clusterId &&
  (listed.length === 0 || listed.some(({ id }) => id === other.status.memberId));

/**
 * A member that was forced into a cluster of its own keeps the cluster's ID and answers linearizable reads. So members
 * count as one cluster only when they list each other.
 * @throws NoSoundSource when several clusters serve, and none has most of the cluster file's members
 */
function largestGroup({ serving, isolated, silent }: Answers): readonly Source[] {
  const groups = serving.map((one) => serving.filter((other) => lists(one, other) && lists(other, one)));
  const [largest = []] = groups.sort((a, b) => b.length - a.length);
  if (largest.length === serving.length || 2 * largest.length > serving.length + isolated.length + silent.length)
    return largest;
  throw new NoSoundSource("E_SNAPSHOT", "the members belong to different clusters", silent);
}

/** Why each member that answers is not among those that serve together. */
function outsiders({ serving, isolated }: Answers, together: readonly Source[]): PassedOver[] {
  const isListed = (one: Source): boolean => together.length === 0 || together.some((other) => lists(other, one));
  const applied = together[0]?.status.raftAppliedIndex ?? 0n;
  return [...serving.filter((one) => !together.includes(one)), ...isolated].map((one): PassedOver => {
    const { name: member, status } = one;
    if (!isListed(one)) return { member, reason: "removed", message: "is not in the member list of the others" };
    if (status.isLearner) return { member, reason: "learner", message: "is a learner" };
    const { failure } = isolated.find(({ name }) => name === member) ?? {};
    if (failure === undefined) return { member, reason: "cut-off", message: "serves as a cluster of its own" };
    if (status.leaderId === "0") return { member, reason: "cut-off", message: "knows no leader" };
    const behind = applied - status.raftAppliedIndex;
    if (behind > 0n) return { member, reason: "lags", message: `is ${behind} Raft entries behind` };
    return { member, reason: "cut-off", message: `fails a linearizable read: ${failure.message}` };
  });
}

/** Under load the members report different revisions, so one that is behind is asked again. */
async function laggingAmong(serving: readonly Source[], revision: bigint): Promise<PassedOver[]> {
  const found = serving.map(async (one): Promise<PassedOver[]> => {
    if (one.status.revision >= revision || (await reaches(one, revision).catch(asEtcdError)) === true) return [];
    const message = `has revision ${one.status.revision}, and the majority has ${revision}`;
    return [{ member: one.name, reason: "lags", message }];
  });
  return (await Promise.all(found)).flat();
}

/** Some versions raise a CORRUPT alarm without a member's ID. It then concerns all. */
async function alarmedAmong(serving: readonly Source[]): Promise<PassedOver[]> {
  const alarms = (await serving.find(({ status }) => status.errors.length > 0)?.member.alarms(deadline)) ?? [];
  const suspects = alarms.filter(({ kind }) => kind !== "NOSPACE").map(({ memberId }) => memberId);
  return serving
    .filter(({ status }) => suspects.includes(status.memberId) || suspects.includes("0"))
    .map(({ name }) => ({ member: name, reason: "alarm", message: "is under a CORRUPT alarm" }));
}

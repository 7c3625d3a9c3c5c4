/**
 * Members that have applied the same entries must have the same revision. Statuses are taken at different instants, and
 * the numbers in one status are too, so a member is said to lack revisions only by the order of several answers.
 */
import { asEtcdError, EtcdError, hasFullStatus, type Cluster, type MemberStatus } from "../../adapters/etcd/cluster.ts";
import type { MemberEndpoint } from "../../cluster-file/connection.ts";
import { isBeforeRecovery } from "../../data/lineage/compare.ts";
import { identityInStatus } from "../../data/lineage/identity.ts";
import { highest } from "./observation.ts";

export interface MemberRevision {
  readonly name: string;
  readonly revision: bigint;
  /** Members with a revision that this one does not have, although it has applied all their entries. */
  readonly lacks: readonly string[];
  /** It has not reached the highest revision, and may still do so. */
  readonly isBehind: boolean;
}

/** The statuses of one member, oldest first. */
export interface StatusSeries {
  readonly name: string;
  readonly statuses: readonly MemberStatus[];
}

/** Two rounds for the member that is ahead, and two later ones for the other. */
const leastRounds = 4;
const mostRounds = 12;
const deadlineMs = 3_000;

/**
 * Asks only once when all have the same revision. Leaves out learners, and members that do not answer.
 * @param pause awaited before each round beyond the necessary ones, so that a member can catch up
 */
export async function compareRevisions(
  members: readonly MemberEndpoint[],
  cluster: Cluster,
  pause?: () => Promise<void>,
): Promise<MemberRevision[]> {
  let asked = members.map(({ name, client }) => ({ name, url: client.url, statuses: [] as MemberStatus[] }));
  for (let round = 1; ; round += 1) {
    const answers = await Promise.all(
      asked.map(({ url }) => cluster.member(url).status(deadlineMs).catch(asEtcdError)),
    );
    asked = asked.flatMap((one, index) => {
      const answer = answers[index];
      if (answer === undefined || answer instanceof EtcdError || answer.isLearner) return [];
      // Another member answers at a balancer.
      if (one.statuses.some(({ memberId }) => memberId !== answer.memberId)) return [];
      return [{ ...one, statuses: [...one.statuses, answer] }];
    });
    const revisions = judgeRevisions(asked);
    if (round === mostRounds || !revisions.some(({ isBehind }) => isBehind)) return revisions;
    if (round >= leastRounds) await pause?.();
  }
}

/** Pure. @param all each round of statuses was complete before the next was requested */
export function judgeRevisions(all: readonly StatusSeries[]): MemberRevision[] {
  const top = highest(all.flatMap(({ statuses }) => statuses[0]?.revision ?? []));
  return all.map((one) => {
    const revision = one.statuses.at(-1)?.revision ?? 0n;
    const lacks = all.filter((other) => lacksRevisionOf(one, other)).map(({ name }) => name);
    return { name: one.name, revision, lacks, isBehind: revision < top && lacks.length === 0 };
  });
}

/** The other's first revision stems from entries up to its second commit index, and this one has applied those. */
function lacksRevisionOf({ statuses: own }: StatusSeries, { statuses: [first, second] }: StatusSeries): boolean {
  const applied = own.at(-2);
  const last = own.at(-1);
  if (own.length < leastRounds || !first || !second || !applied || !last) return false;
  const isOld = isBeforeRecovery(identityInStatus(second), identityInStatus(applied));
  const hasSameLog = hasFullStatus(applied) && applied.clusterId === second.clusterId && !isOld;
  return hasSameLog && applied.raftAppliedIndex >= second.raftIndex && last.revision < first.revision;
}

export const doRevisionsDiffer = (revisions: readonly MemberRevision[]): boolean =>
  revisions.some(({ lacks }) => lacks.length > 0);

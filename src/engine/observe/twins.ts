/**
 * An endpoint, a process and a member ID are three things. Two endpoints that report one ID may lead to one process, or
 * to twins: processes on copies of one disk, or started with the same default flags.
 */
import { ifEtcdFails, type Cluster, type Member, type MemberStatus } from "../../adapters/etcd/cluster.ts";

export interface AnsweringUrl {
  readonly url: string;
  readonly status: MemberStatus;
}

/**
 * Asks nothing unless two URLs report one ID.
 * @returns by the URL of each twin, the URL of the process that counts as the member: the first that knows a leader
 */
export async function findTwins(
  answers: readonly AnsweringUrl[],
  cluster: Cluster,
  deadline: number,
): Promise<ReadonlyMap<string, string>> {
  const twins = new Map<string, string>();
  for (const { url, status } of answers) {
    const alike = answers.filter((other) => hasSameId(other.status, status));
    const first = alike.find((other) => other.status.leaderId !== "0") ?? alike[0];
    if (first === undefined || first.url === url) continue;
    const isTwin = await areTwoProcesses(cluster.member(first.url), cluster.member(url), deadline).catch(
      ifEtcdFails(false),
    );
    if (isTwin) twins.set(url, first.url);
  }
  return twins;
}

const hasSameId = (one: MemberStatus, other: MemberStatus): boolean =>
  one.memberId === other.memberId && one.clusterId === other.clusterId;

/** Twins may be in the same state by chance. A proposal through one of them ends that. */
async function areTwoProcesses(one: Member, other: Member, deadline: number): Promise<boolean> {
  if (await answersOutOfOrder(one, other, deadline)) return true;
  if ((await one.status(deadline)).leaderId === "0") return false;
  await one.alarms(deadline);
  return answersOutOfOrder(one, other, deadline);
}

/** The counters of one process only rise, so its answer lies between the one before and the one after it. */
async function answersOutOfOrder(one: Member, other: Member, deadline: number): Promise<boolean> {
  const before = await one.status(deadline);
  const between = await other.status(deadline);
  const after = await one.status(deadline);
  if (!hasSameId(before, between) || !hasSameId(between, after)) return false;
  return (["raftTerm", "raftIndex", "revision"] as const).some(
    (counter) => between[counter] < before[counter] || between[counter] > after[counter],
  );
}

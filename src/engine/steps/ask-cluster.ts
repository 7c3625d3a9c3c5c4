/** Requests that change a running cluster. They go to the leader: followers only forward them, and may stop soon. */
import { hasSuccessor } from "../../cluster-file/replaced-member.ts";
import { hasHosts } from "../../world/upkeep-world.ts";
import type { World } from "../../world/world.ts";
import {
  asEtcdError,
  EtcdError,
  type ListedMember,
  type Member,
  type MemberListing,
  type MemberStatus,
} from "../../adapters/etcd/cluster.ts";
import { QuorateError, type ErrorCode } from "../../base/errors/errors.ts";
import { everyone } from "../../cluster-file/spec.ts";
import { otherClientUrls } from "../observe/question.ts";
import type { RequestContext, StepContext } from "./step.ts";

/** Timeout of one call in milliseconds. etcd answers these calls within a few milliseconds, or not at all. */
export const callDeadline = 3_000;
/**
 * Milliseconds for which a refused change is retried. etcd requires that its peers have been connected for 5 s, and the
 * leader updates the cluster version and the end of a downgrade only every few seconds.
 */
const refusalTimeoutMs = 60_000;
/** Milliseconds between two requests: half of the time waited so far, within 10 and 200. */
const pauseAfter = (waited: number): number => Math.min(200, Math.max(10, waited / 2));
/** Milliseconds to wait until the followers have a new entry. A slower follower is far behind, and is skipped. */
const replicationTimeoutMs = 10_000;

/** For `catch`: reports an EtcdError as this error. Any other error is thrown again. */
export const failsAs =
  (code: ErrorCode, what: string, where: string) =>
  (error: unknown): never => {
    throw new QuorateError(code, `${what}: ${asEtcdError(error).message}`, { where });
  };

interface Leader {
  readonly member: Member;
  readonly id: string;
  readonly url: string;
}

/** The leader's API, member ID and URL. @throws QuorateError E_NO_LEADER when no member reports that it leads */
export async function leaderOf(context: RequestContext): Promise<Leader> {
  const gone = goneUrls(context);
  const leader =
    leaderIn(await statusesAt(context, await knownUrls(context))) ??
    // A host may have returned, and its member may have won an election.
    leaderIn(await statusesAt(context, gone));
  if (leader !== undefined) return leader;
  throw new QuorateError("E_NO_LEADER", "no member reports that it is the leader", { where: context.spec.name });
}

/**
 * The member that gets a change. Endpoints may lead only to followers, as behind a port-forward, and one then forwards it.
 * @throws QuorateError E_NO_LEADER
 */
export async function proposerOf(context: RequestContext): Promise<Pick<Leader, "member" | "url">> {
  if (hasHosts(context)) return leaderOf(context);
  const answers = await statusesAt(context, await knownUrls(context));
  const proposer =
    leaderIn(answers) ?? answers.find(({ status }) => status?.isLearner === false && status.leaderId !== "0");
  if (proposer !== undefined) return proposer;
  throw new QuorateError("E_NO_LEADER", "no member that answers knows a leader", { where: context.spec.name });
}

interface Answer {
  readonly url: string;
  readonly member: Member;
  readonly status: MemberStatus | undefined;
}

const statusesAt = ({ world }: RequestContext, urls: readonly string[]): Promise<Answer[]> =>
  Promise.all(
    urls.map(async (url) => {
      const member = world.cluster.member(url);
      return { url, member, status: await member.status(callDeadline).catch(() => undefined) };
    }),
  );

function leaderIn(answers: readonly Answer[]): Leader | undefined {
  // A member that has lost its data may lead a cluster of one.
  const followers = ({ status }: Answer): number =>
    answers.filter((other) => other.status?.leaderId === status?.memberId).length;
  for (const { url, member, status } of answers.toSorted((a, b) => followers(b) - followers(a)))
    if (status !== undefined && status.leaderId === status.memberId) return { member, id: status.memberId, url };
  return undefined;
}

const isLost = ({ spec, isGone }: RequestContext, name: string): boolean =>
  isGone?.(name) === true || (hasSuccessor(name) && spec.others?.some((other) => other.name === name) === true);

const goneUrls = (context: RequestContext): string[] =>
  everyone(context.spec).flatMap(({ name, client }) => (isLost(context, name) ? [client.url] : []));

/** Client URLs from the cluster file, records, units and member lists, since an unexpected member may lead. */
async function knownUrls(context: RequestContext): Promise<string[]> {
  // Behind a port-forward, another etcd may listen at a published URL.
  if (!hasHosts(context)) return context.spec.members.map(({ client }) => client.url);
  const { spec, world, hostOf }: StepContext = context;
  const gone = goneUrls(context);
  const own = everyone(spec)
    .filter(({ name }) => !isLost(context, name))
    .flatMap((member) => [member.client.url, ...otherClientUrls(member, hostOf(member.name))]);
  const lists = await listsAt(world, own);
  const published = lists.flatMap((list) => list?.members.flatMap(({ clientUrls }) => clientUrls.slice(0, 1)) ?? []);
  return [...new Set([...own, ...published.filter((url) => !gone.includes(url))])];
}

/** The member list of each URL; undefined where no member answers. */
const listsAt = ({ cluster }: World, urls: readonly string[]): Promise<(MemberListing | undefined)[]> =>
  Promise.all(
    urls.map((url) =>
      cluster
        .member(url)
        .memberList(callDeadline)
        .catch(() => undefined),
    ),
  );

/** The entry with this peer URL in the current member list. */
export async function entryAt(context: RequestContext, peerUrl: string): Promise<ListedMember | undefined> {
  const { member } = await proposerOf(context);
  const { members } = await member.memberList(callDeadline, true);
  return members.find(({ peerUrls }) => peerUrls.includes(peerUrl));
}

/**
 * Wait until every member that answers lists this peer URL. A joining process asks the first member that answers, and
 * exits when that member is a few milliseconds behind (server/etcdserver GetClusterFromRemotePeers).
 */
export async function waitUntilListed(context: StepContext, peerUrl: string): Promise<void> {
  const { world } = context;
  const begun = world.clock.elapsed();
  for (;;) {
    const lists = await listsAt(world, await knownUrls(context));
    const behind = lists.some((list) => list?.members.every(({ peerUrls }) => !peerUrls.includes(peerUrl)) === true);
    if (!behind || world.clock.elapsed() - begun > replicationTimeoutMs) return;
    await world.clock.sleep(pauseAfter(world.clock.elapsed() - begun));
  }
}

/**
 * Request a change until it is done or the time is over. etcd refuses changes while its peers have not been connected
 * for 5 s (server/etcdserver HealthInterval). An election can lose an answer, so each attempt first checks `isDone`.
 * @throws QuorateError E_CHANGE_REFUSED with the last error
 */
export async function changeCluster(
  context: RequestContext,
  isDone: () => Promise<boolean>,
  change: (leader: Member) => Promise<void>,
): Promise<void> {
  const { clock } = context.world;
  const begun = clock.elapsed();
  for (;;) {
    try {
      if (await isDone()) return;
      await change((await proposerOf(context)).member);
      return;
    } catch (error) {
      if (!(error instanceof EtcdError) && !(error instanceof QuorateError)) throw error;
      if (clock.elapsed() - begun > refusalTimeoutMs)
        throw new QuorateError(
          "E_CHANGE_REFUSED",
          `etcd still refused the change after ${refusalTimeoutMs / 1_000} s: ${error.message}`,
          {
            where: context.spec.name,
            found: error.message,
          },
        );
      await clock.sleep(pauseAfter(clock.elapsed() - begun));
    }
  }
}

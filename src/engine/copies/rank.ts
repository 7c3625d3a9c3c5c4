/** How far each copy reaches, and which one is the most advanced. */
import type { ListedMember } from "../../adapters/etcd/cluster.ts";
import { afterChanges } from "../../adapters/etcd/wal/member-changes.ts";
import type { RaftLog } from "../../adapters/etcd/wal/raft-log.ts";
import { emptyLog } from "../../adapters/etcd/wal/read-log.ts";
import { highest } from "../observe/observation.ts";
import { quorumOf } from "../observe/quorum.ts";
import { hasSegment, isCandidate, isOfOtherHistory, isUsable, type Copy } from "./copy.ts";

/** A copy that is known only from its API reaches as far as its database. */
export const logOf = ({ log }: Copy): RaftLog => log ?? emptyLog();

export const lower = (one: bigint, other: bigint): bigint => (one < other ? one : other);

export const appliedOf = ({ store }: Copy): bigint => store?.consistentIndex ?? 0n;

/** The highest index that the member knows to be committed. */
export const commitOf = ({ log, store }: Copy): bigint => highest([log?.commit ?? 0n, store?.commit ?? 0n]);

/** The last entry that the member has, in its log or applied to its database. */
export const endOf = (one: Copy): bigint => highest([one.log?.lastIndex ?? 0n, appliedOf(one)]);

/** The last entry to which its log can bring its database. */
export const reachOf = (one: Copy): bigint =>
  logOf(one).firstIndex <= appliedOf(one) + 1n ? endOf(one) : appliedOf(one);

/** The highest revision that it may reach, since each entry adds at most one. */
export const mostRevisionOf = (one: Copy): bigint => (one.store?.revision ?? 1n) + reachOf(one) - appliedOf(one);

/** The last entry of its log that is known to be committed, or that a restart of the readable members would commit. */
export function committedFor(one: Copy, all: readonly Copy[]): bigint {
  const logged = all.filter((other) => !isOfOtherHistory(other) || other === one);
  // What a member of a later term has committed may be other entries than those that this one has at these indexes.
  const witnessed = logged.flatMap((other) =>
    other.log !== undefined && other.log.lastTerm <= logOf(one).lastTerm
      ? lower(commitOf(other), other.log.lastIndex)
      : [],
  );
  // A database also shows what is committed where the log beside it is torn. Entries of one term have one leader, and a
  // member that would be elected has all that are committed.
  const { lastTerm, lastIndex } = logOf(one);
  const applied = logged
    .filter(({ store }) => store?.term === lastTerm || wouldLead(one, all))
    .map((other) => lower(appliedOf(other), lastIndex));
  const voters = membersOf(one).filter(({ isLearner }) => !isLearner);
  const shared = logged
    .filter(({ id, log }) => log?.lastTerm === logOf(one).lastTerm && voters.some((voter) => voter.id === id))
    .map(({ log }) => log?.lastIndex ?? 0n)
    .sort((a, b) => Number(b - a));
  return highest([commitOf(one), ...witnessed, ...applied, shared[quorumOf(voters.length) - 1] ?? 0n]);
}

/** The last entry that a cluster which continues from this member keeps. */
export const keepOf = (one: Copy, all: readonly Copy[]): bigint => lower(reachOf(one), committedFor(one, all));

/**
 * Whether a quorum of the voters still has a log, and would elect this member, which would then commit its whole log.
 * A damaged log counts as far as it can be read, since etcd repairs some damage by cutting the log there.
 */
export function wouldLead(one: Copy, all: readonly Copy[]): boolean {
  const { lastTerm, lastIndex } = logOf(one);
  const current = all.filter((other) => !isOfOtherHistory(other));
  const isAhead = (other: Copy): boolean => {
    const term = highest([other.log?.lastTerm ?? 0n, other.snapshot?.term ?? 0n, other.store?.term ?? 0n]);
    return term > lastTerm || appliedOf(other) > lastIndex || (term === lastTerm && endOf(other) > lastIndex);
  };
  const voters = membersOf(one).filter(({ isLearner }) => !isLearner);
  const voting = current.filter(
    ({ id, log }) => log !== undefined && hasSegment(log) && voters.some((voter) => voter.id === id),
  );
  return voting.includes(one) && voting.length >= quorumOf(voters.length) && !current.some(isAhead);
}

interface Criterion {
  readonly of: (one: Copy, all: readonly Copy[]) => bigint;
  readonly why: (first: bigint, second: bigint) => string;
  /** It does not mean that the first has more data. */
  readonly isTieBreak?: true;
}

const saying =
  (words: string): Criterion["why"] =>
  (first, second) =>
    `${words} (${first} against ${second})`;

/** The third and fourth are Raft's order of logs (section 5.4.1 of its paper). */
const criteria: readonly Criterion[] = [
  { of: keepOf, why: saying("its data reaches a later committed entry") },
  {
    of: (one) => BigInt(one.log === undefined ? one.damage === undefined : isUsable(one)),
    why: () => "both have the same committed entries, and its files are sound",
    isTieBreak: true,
  },
  { of: (one) => logOf(one).lastTerm, why: saying("its last entry has a later term") },
  { of: endOf, why: saying("the last terms are equal, and its last index is higher") },
  { of: commitOf, why: saying("the logs end with the same entry, and its commit index is higher") },
];

const deciding = (a: Copy, b: Copy, all: readonly Copy[]): Criterion | undefined =>
  criteria.find(({ of }) => of(a, all) !== of(b, all));

/** Those from whose data a cluster can continue, the most advanced first; equal ones keep their order. */
export const ranked = <Some extends Copy>(all: readonly Some[]): Some[] =>
  all.filter(isCandidate).sort((a, b) => {
    const of = deciding(a, b, all)?.of;
    return of === undefined ? 0 : Number(of(b, all) - of(a, all));
  });

/** Why the first of the ranked copies is the first. */
export function explainOrder(first: Copy, second: Copy | undefined, all: readonly Copy[]): string {
  if (second === undefined) return `${first.name} is the only member with data to continue from`;
  const criterion = deciding(first, second, all);
  if (criterion === undefined)
    return `${first.name} has the same log as ${second.name}, and comes first in the cluster file`;
  const order = criterion.isTieBreak === true ? "is preferred to" : "is ahead of";
  return `${first.name} ${order} ${second.name}: ${criterion.why(criterion.of(first, all), criterion.of(second, all))}`;
}

/**
 * The first member on whose files etcd starts, and which lacks no committed entry that another member can give.
 * Only if there is one can a start of the sound members lose nothing.
 * @param candidates in the order of their rank
 */
export function completeAmong<Some extends Copy>(candidates: readonly Some[]): Some | undefined {
  const committed = highest(candidates.map((one) => lower(commitOf(one), reachOf(one))));
  return candidates.find((one) => isUsable(one) && endOf(one) >= committed);
}

/** The member list once the member has applied its log up to this index. */
export const membersOf = (one: Copy, upTo = commitOf(one)): ListedMember[] =>
  afterChanges(
    one.store?.members ?? [],
    logOf(one).changes.filter(({ index }) => index > appliedOf(one) && index <= upTo),
  );

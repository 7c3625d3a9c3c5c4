/** Whether the data that a cluster keeps has the history of another copy. */
import { digestAt } from "../../adapters/etcd/wal/entry-trail.ts";
import { isAgreedRemoval } from "../../adapters/etcd/wal/member-changes.ts";
import type { RaftLog } from "../../adapters/etcd/wal/raft-log.ts";
import { highest } from "../observe/observation.ts";
import { isAlone, isOfOtherHistory, type Copy } from "./copy.ts";
import { lower, membersOf } from "./rank.ts";

/** The data with which a cluster goes on. */
export interface Kept {
  readonly copies: readonly Copy[];
  /** How far it reaches. */
  readonly index: bigint;
  readonly revision: bigint;
  /** A quorum serves it, and so has every write that this cluster has acknowledged. */
  readonly isLive: boolean;
}

/** What two WALs show where they overlap. */
export type Overlap =
  | { readonly kind: "none" }
  | { readonly kind: "same"; readonly upTo: bigint }
  /** isFirst: the entry before is the same in both. */
  | { readonly kind: "different"; readonly at: bigint; readonly isFirst: boolean };

export const walOf = ({ log, liveLog }: Copy): RaftLog | undefined => log ?? liveLog;

const firstOf = ({ firstIndex, trail }: RaftLog): bigint => highest([firstIndex, trail.first]);

const lastOf = ({ trail }: RaftLog): bigint => trail.first + BigInt(trail.digests.length) - 1n;

function overlapOf(one: RaftLog, other: RaftLog, upTo: bigint): Overlap {
  const first = highest([firstOf(one), firstOf(other)]);
  const last = lower(upTo, lower(lastOf(one), lastOf(other)));
  for (let index = first; index <= last; index += 1n)
    if (digestAt(one.trail, index) !== digestAt(other.trail, index))
      return { kind: "different", at: index, isFirst: index > first || index === 1n };
  return first > last ? { kind: "none" } : { kind: "same", upTo: last };
}

/** By the first kept WAL that has some of the same indexes. */
export function overlapWith(one: Copy, kept: Kept): Overlap {
  const own = walOf(one);
  for (const other of kept.copies.flatMap((copy) => walOf(copy) ?? [])) {
    const overlap = own && overlapOf(own, other, kept.index);
    if (overlap !== undefined && overlap.kind !== "none") return overlap;
  }
  return { kind: "none" };
}

/**
 * The kept cluster lists the member, or has agreed to its removal, and the member has not gone on alone. Unless their
 * data shows otherwise, it has then acknowledged no write without that cluster.
 */
export function isMemberOf(one: Copy, { copies }: Kept): boolean {
  const { id, clusterId } = one;
  if (isAlone(one) || isOfOtherHistory(one) || one.damage?.kind === "founded-anew") return false;
  if (one.isTwin === true) return false;
  if (clusterId !== undefined && copies.some((other) => (other.clusterId ?? clusterId) !== clusterId)) return false;
  if (id === undefined) return one.isListed === true;
  const listed = new Set(copies.flatMap((other) => membersOf(other).map((member) => member.id)));
  if (one.hasLeft === true || one.isFormer === true || listed.has(id)) return true;
  // A forced start removes all members but one.
  if ((one.knownIds ?? []).filter((known) => listed.has(known)).length > 1) return true;
  return [one, ...copies].some((copy) => walOf(copy)?.changes.some((change) => isAgreedRemoval(change, id)) === true);
}

/**
 * A member that has received a snapshot has its sender's database, with every wrong value in it. So its hash says
 * nothing for the majority, unless the odd member has received one since.
 * @returns undefined when two of the majority are known to be independent; otherwise those that are such copies
 */
export function dependentWitnesses(odd: Copy, majority: readonly Copy[]): string[] | undefined {
  const receivedOf = (one: Copy): bigint => walOf(one)?.receivedIndex ?? 0n;
  const [, ...later] = majority
    .filter((one) => walOf(one) !== undefined)
    .sort((a, b) => Number(receivedOf(a) - receivedOf(b)));
  return later.some((one) => receivedOf(one) <= receivedOf(odd)) ? undefined : later.map(({ name }) => name);
}

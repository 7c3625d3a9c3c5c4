/** Which survivor is the most advanced. */
import type { ListedMember } from "../etcd/cluster.js";
import { afterChanges } from "../etcd/wal/member-changes.js";
import { highest } from "../observe/observation.js";
import type { Survivor, Usable } from "./survivor.js";

/** The highest index that the member knows to be committed. */
export const commitOf = ({ log, store }: Survivor): bigint => highest([log?.commit ?? 0n, store?.commit ?? 0n]);

/** The last entry that the member has, in its log or applied to its database. */
export const endOf = ({ log, store }: Survivor): bigint =>
  highest([log?.lastIndex ?? 0n, store?.consistentIndex ?? 0n]);

/** Raft's order of logs (section 5.4.1 of its paper), and a tie-breaker. */
const criteria: readonly (readonly [string, (one: Usable) => bigint])[] = [
  ["its last entry has a later term", ({ log }) => log.lastTerm],
  ["the last terms are equal, and its last index is higher", endOf],
  ["the logs end with the same entry, and its commit index is higher", commitOf],
];

const deciding = (a: Usable, b: Usable): (typeof criteria)[number] | undefined =>
  criteria.find(([, of]) => of(a) !== of(b));

/** The most advanced first; equal ones keep their order. */
export const ranked = (survivors: readonly Usable[]): Usable[] =>
  survivors.toSorted((a, b) => {
    const of = deciding(a, b)?.[1];
    return of === undefined ? 0 : Number(of(b) - of(a));
  });

/** Why the first of the ranked survivors is the first. */
export function explainOrder(first: Usable, second: Usable | undefined): string {
  if (second === undefined) return `${first.name} is the only voter with usable data`;
  const [why, of] = deciding(first, second) ?? [];
  if (of === undefined) return `${first.name} has the same log as ${second.name}, and comes first in the cluster file`;
  return `${first.name} is ahead of ${second.name}: ${why} (${of(first)} against ${of(second)})`;
}

/** The member list once the survivor has applied its log up to this index. */
export const membersOf = (one: Usable, upTo = commitOf(one)): ListedMember[] =>
  afterChanges(
    one.store.members,
    one.log.changes.filter(({ index }) => index > one.store.consistentIndex && index <= upTo),
  );

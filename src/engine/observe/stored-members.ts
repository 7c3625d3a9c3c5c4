/** Compares the members in a v3 store, on which etcd relies from 3.6 on, with the member list. Pure. */
import type { ListedMember, StoredMembers } from "../../adapters/etcd/cluster.ts";

export type MemberMismatch =
  | { readonly kind: "zombie"; readonly id: string }
  | { readonly kind: "removed" | "missing" | "learner"; readonly id: string; readonly listed: ListedMember };

export function mismatchesOf(list: readonly ListedMember[], { members, removed }: StoredMembers): MemberMismatch[] {
  const isLearner = new Map(members.map((member) => [member.id, member.isLearner]));
  const zombies = members.filter(({ id }) => !list.some((entry) => entry.id === id));
  return [
    ...zombies.map(({ id }): MemberMismatch => ({ kind: "zombie", id })),
    ...list.flatMap((listed): MemberMismatch[] => {
      const { id } = listed;
      if (removed.includes(id)) return [{ kind: "removed", id, listed }];
      if (!isLearner.has(id)) return [{ kind: "missing", id, listed }];
      return !listed.isLearner && isLearner.get(id) === true ? [{ kind: "learner", id, listed }] : [];
    }),
  ];
}

const texts = {
  removed: "a member, but recorded as removed in the v3 store",
  missing: "a member, but not in the v3 store",
  learner: "a voter, but a learner in the v3 store",
} as const;

export function mismatchText(mismatch: MemberMismatch): string {
  if (mismatch.kind === "zombie") return `${mismatch.id}: removed long ago, but still in the v3 store`;
  return `${mismatch.id} (${mismatch.listed.name || "not started yet"}): ${texts[mismatch.kind]}`;
}

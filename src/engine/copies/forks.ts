/**
 * A member that was restored by hand, or forced into a cluster of its own, goes on alone, while the others keep their
 * data. Each side may then have writes that the other lacks, so only the operator can choose.
 */
import { compareLineage } from "../../data/lineage/compare.ts";
import type { DataIdentity } from "../../data/lineage/identity.ts";
import { highest } from "../observe/observation.ts";
import { isAlone, type Copy, type Store } from "./copy.ts";
import { overlapWith, walOf, type Kept } from "./history.ts";
import { endOf } from "./rank.ts";
import { setAsideOf } from "./set-aside.ts";

export type Side<Some extends Copy = Copy> = readonly (Some & { readonly store: Store })[];

/** The member that is alone, and the others, of which the most advanced comes first. */
export interface Fork<Some extends Copy = Copy> {
  readonly alone: Side<Some>;
  readonly others: Side<Some>;
}

const hasStore = <Some extends Copy>(one: Some): one is Some & { readonly store: Store } => one.store !== undefined;

/** The two sides that may be a fork, and whose hashes `forkAmong` needs. */
export function sidesAmong<Some extends Copy>(copies: readonly Some[]): Fork<Some> | undefined {
  const current = copies
    .filter((one) => one.damage?.kind !== "removed")
    .filter(hasStore)
    .sort((a, b) => Number(b.store.consistentIndex - a.store.consistentIndex));
  const alone = current.find(isAlone);
  const others = current.filter((one) => one !== alone && one.store.members.length > 1);
  return alone === undefined || others.length === 0 ? undefined : { alone: [alone], others };
}

export function forkAmong<Some extends Copy>(copies: readonly Some[]): Fork<Some> | undefined {
  const sides = sidesAmong(copies);
  const [alone] = sides?.alone ?? [];
  const [first] = sides?.others ?? [];
  if (sides === undefined || alone === undefined || first === undefined) return undefined;
  const { reason } = compareLineage(identityOf(first), identityOf(alone));
  if (reason?.kind === "recovered") return undefined;
  const hasParted = (other: Copy): boolean =>
    other.leads === true || alone.differsFrom?.includes(other.name) === true || hasOtherWrites(other, alone);
  return reason !== undefined || sides.others.some(hasParted) ? sides : undefined;
}

/** All that one copy has. */
export const keptIn = (one: Copy): Kept => ({
  copies: [one],
  index: highest([endOf(one), walOf(one)?.lastIndex ?? 0n]),
  revision: one.store?.revision ?? 1n,
  isLive: false,
});

/** After a crash, the last writes are only in a WAL, and the databases show no difference. */
const hasOtherWrites = (one: Copy, alone: Copy): boolean =>
  overlapWith(one, keptIn(alone)).kind === "different" && setAsideOf(one, keptIn(alone)).logged.length > 0;

const identityOf = ({ clusterId, store, log }: Side[number]): DataIdentity => ({
  clusterId,
  revision: store.revision,
  raftIndex: store.consistentIndex,
  raftTerm: log?.lastTerm ?? store.term,
});

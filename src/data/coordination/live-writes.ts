/** Decides which differences are not written into a running cluster, because of its leaders and locks. Pure. */
import type { KeyDifference } from "../keys/differences.ts";
import { lockOf, roleIn } from "./coordination.ts";
import { harmOfOld, type PatroniRole } from "./patroni.ts";

/** A key that differs from the source, and stays as the cluster has it: present or absent. */
export interface SkippedKey {
  readonly key: Uint8Array;
  readonly cause: "exists" | "written-anew" | "patroni" | "live-lease" | "live-lock" | "past-holder";
  readonly reason: string;
}

export interface LiveSituation {
  /** The scopes that the source or the cluster shows to be Patroni's. */
  readonly scopes: ReadonlySet<string>;
  /** The leases among `holdersLeases` that the cluster no longer has. */
  readonly endedLeases: ReadonlySet<bigint>;
  /** The source has the values from before a deletion, so whatever exists now is newer. */
  readonly isUndo: boolean;
  readonly dropsLeases: boolean;
}

/** etcd deletes a key together with its lease, so the lease of a key that exists is live. */
const liveLease = ({ before }: KeyDifference): bigint => before?.lease ?? 0n;
const oldLease = ({ after }: KeyDifference): bigint => after?.lease ?? 0n;
const wasLock = (one: KeyDifference): boolean => lockOf({ key: one.key, lease: oldLease(one) }) !== undefined;

const hasNewHolder = (one: KeyDifference): boolean =>
  liveLease(one) !== 0n && oldLease(one) !== 0n && liveLease(one) !== oldLease(one);

/** @returns the source's leases of locks, and of keys that another client has taken since */
export const holdersLeases = (differences: readonly KeyDifference[]): Set<bigint> =>
  new Set(differences.filter((one) => wasLock(one) || hasNewHolder(one)).map(oldLease));

/** @param one with the lease that the source has, even if that is dropped @returns undefined when it may be written */
export function whySkipped(one: KeyDifference, situation: LiveSituation): SkippedKey | undefined {
  const { key, before } = one;
  const { scopes, endedLeases, isUndo, dropsLeases } = situation;
  if (lockOf({ key, lease: liveLease(one) }) !== undefined)
    return { key, cause: "live-lock", reason: "a live client holds this lock, or waits for it" };
  if (hasNewHolder(one) || (isUndo && liveLease(one) !== 0n))
    return { key, cause: "live-lease", reason: "a client has written it since, under a live lease" };
  const role = scopes.size === 0 ? undefined : roleIn(scopes, key);
  const reason = role && reasonOfPatroni(role, before !== undefined);
  if (reason !== undefined) return { key, cause: "patroni", reason };
  if (dropsLeases && wasLock(one))
    return { key, cause: "past-holder", reason: "without its lease, this lock would be held for ever" };
  if (!dropsLeases && endedLeases.has(oldLease(one)))
    return { key, cause: "past-holder", reason: "its lease was that of a leader or lock holder, and has ended" };
  return undefined;
}

function reasonOfPatroni(role: PatroniRole, exists: boolean): string | undefined {
  if (role === "config") return undefined;
  if (exists) return "it is Patroni's present state";
  // A member's key shares its lease with the leader key. Unlike after an outage, running nodes are registered already.
  return role === "member" ? "a running Patroni registers itself, under its present lease" : harmOfOld[role];
}

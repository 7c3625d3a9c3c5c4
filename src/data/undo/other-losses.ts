/** Finds the losses of values that are no deletions: keys that were overwritten, or that ended with their lease. Pure. */
import { nearby } from "./find-deletions.ts";
import { applyStep, isSameValue, type KeyHistory, type Value } from "./history.ts";

export interface Loss {
  readonly kind: "overwritten" | "lease-ended";
  /** The keys still had their values at the revision before this one. */
  first: bigint;
  readonly last: bigint;
  readonly keys: Set<string>;
}

/**
 * Overwrites that are near each other are one loss, back to where a key occurs again.
 * @param history one that has no deletion but the ends of leases
 * @returns the newest first
 */
export function lossesIn(history: KeyHistory): Loss[] {
  const losses: Loss[] = [];
  for (const loss of singleLosses(history).reverse()) {
    const later = losses.at(-1);
    const isNear = later?.kind === "overwritten" && loss.kind === later.kind && later.first - loss.last <= nearby;
    if (!isNear || [...loss.keys].some((key) => later.keys.has(key))) {
      losses.push(loss);
      continue;
    }
    later.first = loss.first;
    for (const key of loss.keys) later.keys.add(key);
  }
  return losses;
}

function singleLosses({ steps }: KeyHistory): Loss[] {
  const state = new Map<string, Value>();
  return steps.flatMap((step): Loss[] => {
    const lost = step.changes.filter(({ key, value }) => state.has(key) && !isSameValue(value, state.get(key)));
    applyStep(state, step);
    if (lost.length === 0) return [];
    const kind = lost.every(({ value }) => value === undefined) ? "lease-ended" : "overwritten";
    return [{ kind, first: step.position, last: step.position, keys: new Set(lost.map(({ key }) => key)) }];
  });
}

/**
 * Joins the deletions in a WAL that has no revisions with those of the other sources, and so chooses each key's value.
 * They are told to be the same by what they delete. Pure, apart from changing the deletions that it is given.
 */
import type { FoundDeletion, Removal } from "./deletion.ts";
import { isInRange, isSameValue, type Value } from "./history.ts";

/**
 * @param logged like `exact`, the oldest first
 * @param isLogged whether the WAL has every write since the source of an old value, up to this deletion
 * @returns the oldest first, as far as that is known
 */
export function mergeDeletions(
  exact: readonly FoundDeletion[],
  logged: readonly FoundDeletion[],
  isLogged: (gap: FoundDeletion, deletion: FoundDeletion) => boolean,
): FoundDeletion[] {
  const absorbed = new Set<FoundDeletion>();
  const seen = removalsByKey(exact.filter(({ isInGap }) => !isInGap));
  const own: FoundDeletion[] = [];
  for (const deletion of logged.toReversed()) {
    const since = deletion.namespace?.since;
    const twin = since ? exact.find(({ namespace }) => namespace?.since === since) : undefined;
    if (twin !== undefined && !twin.isCut && !twin.isInGap) continue;
    if (twin?.isCut === true) {
      for (const [key, removal] of twin.removals)
        if (deletion.removals.get(key)?.value === undefined) deletion.removals.set(key, removal);
      absorbed.add(twin);
    } else if (twin?.isInGap === true) absorbed.add(twin);
    else if (deletion.namespace === undefined && !isNew(deletion, seen)) continue;
    own.push(deletion);
  }
  own.reverse();
  for (const gap of exact.filter(({ isInGap }) => isInGap).toReversed())
    if (explain(gap, own, isLogged) && gap.namespace !== undefined) absorbed.add(gap);
  const rest = exact.filter((one) => !absorbed.has(one));
  const gaps = rest.filter(({ isInGap }) => isInGap);
  return [...gaps, ...own, ...rest.filter(({ isInGap }) => !isInGap)];
}

type Sighting = readonly [deletion: FoundDeletion, removal: Removal];

function removalsByKey(deletions: readonly FoundDeletion[]): Map<string, Sighting[]> {
  const byKey = new Map<string, Sighting[]>();
  for (const deletion of deletions)
    for (const [key, removal] of deletion.removals) {
      const sightings = byKey.get(key) ?? [];
      byKey.set(key, sightings);
      sightings.push([deletion, removal]);
    }
  return byKey;
}

/** A deletion that a compaction has cut in two gets its beginning from the WAL. @param seen loses what matches */
function isNew(deletion: FoundDeletion, seen: ReadonlyMap<string, Sighting[]>): boolean {
  const earlier: [string, Removal][] = [];
  let twin: FoundDeletion | undefined;
  for (const [key, removal] of deletion.removals) {
    const isSure = removal.value !== undefined && removal.value.doubt === undefined;
    const sightings = seen.get(key) ?? [];
    const at = sightings.findLastIndex(([, other]) => !isSure || isSameValue(removal.value, other.value));
    const [sighting] = at < 0 ? [] : sightings.splice(at, 1);
    if (sighting === undefined) {
      if (twin === undefined) earlier.push([key, removal]);
      continue;
    }
    twin ??= sighting[0];
  }
  if (twin === undefined) return true;
  if (!twin.isCut) return false;
  for (const [key, removal] of earlier) if (!twin.removals.has(key)) twin.removals.set(key, removal);
  twin.isCut = deletion.isCut;
  return false;
}

/** Moves the keys that vanished in a gap to the deletions in the WAL. @returns whether its Namespace was among them */
function explain(
  gap: FoundDeletion,
  logged: readonly FoundDeletion[],
  isLogged: (gap: FoundDeletion, deletion: FoundDeletion) => boolean,
): boolean {
  const named = removalsByKey(logged);
  const ranged = logged.filter(({ ranges }) => ranges.length > 0);
  const hasNamespace = named.has(gap.namespace?.key ?? "");
  for (const [key, { value, returned }] of gap.removals) {
    const deletion =
      named.get(key)?.at(-1)?.[0] ?? ranged.find(({ ranges }) => ranges.some((range) => isInRange(key, range)));
    if (deletion === undefined) continue;
    gap.removals.delete(key);
    const removal = deletion.removals.get(key) ?? { value: undefined, returned };
    deletion.removals.set(key, removal);
    if (value === undefined) continue;
    if (removal.replaces === value.kv.modRevision) removal.value = { ...value, doubt: undefined };
    else if (removal.value === undefined) {
      const isLast = removal.replaces === undefined && isLogged(gap, deletion);
      removal.value = isLast ? { ...value, doubt: undefined } : value;
    } else if (removal.value.mayBeUnknown === true) removal.value = withStored(removal.value, value);
  }
  return hasNamespace;
}

/** If etcd has refused the writes in the WAL, the key still had the value of a backup. */
function withStored(logged: Value, stored: Value): Value {
  const others = logged.others ?? [];
  if (logged.isUnlikely === true) return { ...stored, others: [logged, ...others] };
  return { ...logged, others: [...others, stored] };
}

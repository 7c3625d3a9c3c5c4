/** Finds the deletions in a history. etcd records neither clients nor times, so only order and distance group them. */
import type { FoundDeletion, Removal } from "./deletion.ts";
import { applyStep, type Change, type KeyHistory, type Step, type Value } from "./history.ts";

export interface Timeline {
  readonly unit: KeyHistory["unit"];
  readonly steps: readonly Step[];
}

/** Deletions of single keys belong together when at most so many revisions lie between them. */
export const nearby = 200n;

interface Run {
  readonly deletion: FoundDeletion;
  /** Its steps delete a range, or several keys at once. */
  readonly isBulk: boolean;
}

/** @param leases those that still exist; the end of another one is no deletion @returns the oldest first */
export function findDeletions({ unit, steps }: Timeline, leases: ReadonlyMap<bigint, bigint>): FoundDeletion[] {
  const found: FoundDeletion[] = [];
  const state = new Map<string, Value>();
  const createdAt = new Map<string, bigint>();
  const awaited = new Map<string, Removal>();
  const hasEnded = ({ lease }: Value["kv"]): boolean => lease !== 0n && !leases.has(lease);
  let open: Run[] = [];
  let start = 0n;

  function deletionAt(step: Step, removed: readonly Change[]): FoundDeletion {
    const { position, gapAfter, ranges = [] } = step;
    const isBulk = removed.length > 1 || ranges.length > 0;
    const newest = removed.map(({ key }) => createdAt.get(key) ?? 0n).reduce(larger, 0n);
    open = open.filter((run) => position - run.deletion.last <= (run.isBulk ? 1n : nearby));
    const run = open.find((one) => one.isBulk === isBulk && newest < one.deletion.first);
    if (run !== undefined && gapAfter === undefined) return run.deletion;
    const isInGap = gapAfter !== undefined;
    const isCut = !isInGap && !isBulk && start > 1n && newest <= start && position - start <= nearby;
    const first = gapAfter ?? position;
    const deletion: FoundDeletion = { unit, first, last: position, removals: new Map(), ranges: [], isInGap, isCut };
    found.push(deletion);
    if (!isInGap) open.push({ deletion, isBulk });
    return deletion;
  }

  /** A lease takes all its keys with it in one revision. */
  function removedIn({ changes, gapAfter, ranges = [], perhapsDeleted }: Step): Change[] {
    const removed = changes.filter(({ value }) => value === undefined);
    if (perhapsDeleted !== undefined) {
      const named = new Set(removed.map(({ key }) => key));
      for (const key of perhapsDeleted.keys()) if (!named.has(key)) removed.push({ key, value: undefined });
    }
    if (removed.length === 0) return removed;
    const before = removed.map(({ key }) => (perhapsDeleted?.get(key) ?? state.get(key))?.kv);
    const hasExpired = before.map((kv) => kv !== undefined && hasEnded(kv));
    if (gapAfter !== undefined) return removed.filter((_, at) => hasExpired[at] !== true);
    const isExpiry = hasExpired.every(Boolean) && new Set(before.map((kv) => kv?.lease)).size === 1;
    return isExpiry && ranges.length === 0 ? [] : removed;
  }

  for (const step of steps) {
    const { position, changes, gapAfter, ranges = [] } = step;
    const removed = removedIn(step);
    if (removed.length > 0 || ranges.length > 0) {
      const deletion = deletionAt(step, removed);
      deletion.last = position;
      deletion.ranges.push(...ranges);
      for (const { key, replaces, isUnconfirmed } of removed) {
        const before = step.perhapsDeleted?.get(key) ?? state.get(key) ?? deletion.removals.get(key)?.value;
        const mayBeEarlier = gapAfter !== undefined || isUnconfirmed === true;
        const removal: Removal = { value: before && mayBeEarlier ? mayBeOld(before) : before, replaces };
        deletion.removals.set(key, removal);
        awaited.set(key, removal);
      }
    }
    for (const { key, value } of changes) {
      if (value === undefined || state.has(key)) continue;
      createdAt.set(key, position);
      const removal = awaited.get(key);
      if (removal !== undefined) removal.returned ??= value;
    }
    if (step.isStart === true) start = position;
    applyStep(state, step);
  }
  return found;
}

export const mayBeOld = (value: Value): Value => ({ ...value, doubt: value.doubt ?? "old" });

const larger = (one: bigint, other: bigint): bigint => (one > other ? one : other);

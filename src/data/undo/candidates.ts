/** The deletions that all sources together show, the values that undo them, and the choice among them. Pure. */
import { keyText } from "../keys/key-text.ts";
import { hasReturned, idOf, isUndone, isWritten, type FoundDeletion, type Removal } from "./deletion.ts";
import type { Deletion } from "./deletion-report.ts";
import { findDeletions, type Timeline } from "./find-deletions.ts";
import { isSameValue, stateAfter, type Doubt, type HistorySource, type KeyHistory, type Value } from "./history.ts";
import { joinHistories } from "./join-histories.ts";
import { mergeDeletions } from "./merge-deletions.ts";
import {
  findNamespaceDeletions,
  hasHiddenBeginning,
  objectTimeline,
  type NamespacePlace,
} from "./namespace-deletions.ts";

export interface Candidate {
  readonly deletion: Deletion;
  /** What to write, by key. A key that has had its value again, and still exists, is left alone. */
  readonly values: ReadonlyMap<string, Value>;
  /** These keys may have had another value than the one in `values`, which comes first if they have one. */
  readonly possible: ReadonlyMap<string, readonly Value[]>;
  /** Objects that may own or define those of a namespace. */
  readonly surroundings: ReadonlyMap<string, Value>;
  /** Its Namespace is encrypted, so the values are not those from before the deletion. */
  readonly isHidden: boolean;
}

/**
 * @param histories the one that reaches furthest first
 * @param place for a namespace; its objects' own deletions count only when no deletion of the whole is left to undo
 * @returns the newest first
 */
export function candidatesIn(histories: readonly KeyHistory[], place?: NamespacePlace): Candidate[] {
  const exact: Timeline = {
    unit: "revision",
    steps: joinHistories(histories.filter(({ unit }) => unit === "revision")),
  };
  const wal = histories.find(({ unit }) => unit === "entry");
  const leases = histories[0]?.leases ?? new Map<bigint, bigint>();
  const present = stateAfter(exact.steps);
  /** Whether the WAL has every write from this database on, up to a deletion. */
  const leadsTo = ({ index }: KeyHistory, { first }: FoundDeletion): boolean =>
    wal !== undefined && index !== undefined && index + 1n >= wal.first && index < first;
  const isLogged = (gap: FoundDeletion, deletion: FoundDeletion): boolean =>
    histories.some((history) => history.last <= gap.first && leadsTo(history, deletion));
  function foundBy(find: (timeline: Timeline) => FoundDeletion[]): FoundDeletion[] {
    const merged = mergeDeletions(find(exact), wal === undefined ? [] : find(wal), isLogged);
    // A key that exists and was not written again shows that etcd refused the request.
    for (const { removals } of merged.filter(({ unit, namespace }) => unit === "entry" && namespace === undefined))
      for (const [key, { returned }] of removals) if (returned === undefined && present.has(key)) removals.delete(key);
    const having = (fits: (removal: Removal) => boolean): FoundDeletion[] =>
      merged.filter(({ removals }) => [...removals.values()].some(fits));
    // A deletion that has only unlikely values is offered when there is no other, so that those values are saved.
    const written = having(isWritten);
    return written.length > 0 ? written : having(({ value }) => value !== undefined);
  }
  const whole = place === undefined ? [] : foundBy((timeline) => findNamespaceDeletions(timeline, place));
  const ofKeys = (timeline: Timeline): FoundDeletion[] =>
    findDeletions(place === undefined ? timeline : objectTimeline(timeline, place), leases);
  const found = whole.every(isUndone) ? [...whole, ...foundBy(ofKeys)] : whole;
  return found.toReversed().map((one) => {
    const hasAllKeys = one.ranges.length === 0 || histories.some((history) => leadsTo(history, one));
    return candidateOf(one, place === undefined ? present : new Map(), one.isInGap || one.isCut || !hasAllKeys);
  });
}

/** @param present the keys that a restore would overwrite */
function candidateOf(found: FoundDeletion, present: ReadonlyMap<string, Value>, mayLackKeys: boolean): Candidate {
  const { unit, first, last, isInGap, namespace } = found;
  const removals = [...found.removals].sort(([one], [other]) => (one < other ? -1 : 1));
  const keysWith = (fits: (removal: Removal) => boolean): string[] =>
    removals.filter(([, removal]) => fits(removal)).map(([key]) => textOf(key));
  const doubted = (doubt: Doubt): string[] => keysWith((one) => isWritten(one) && one.value?.doubt === doubt);
  const possible = new Map<string, Value[]>();
  const values = new Map<string, Value>();
  const sources = new Map<string, HistorySource & { keys: number }>();
  for (const [key, removal] of removals) {
    const { value } = removal;
    if (value === undefined) continue;
    const all = value.others === undefined ? [value] : distinct([value, ...value.others]);
    if (all.length > 1 || !isWritten(removal)) possible.set(key, all);
    if (!isWritten(removal)) continue;
    const source = sources.get(value.source.name) ?? { ...value.source, keys: 0 };
    source.keys += 1;
    sources.set(source.name, source);
    if (!hasReturned(removal) || !present.has(key)) values.set(key, value);
  }
  const deletion: Deletion = {
    id: idOf(found),
    span: unit === "entry" ? "entries" : isInGap ? "between" : "revisions",
    first,
    last,
    since: namespace?.since || undefined,
    keys: removals.length,
    firstKey: textOf(namespace?.key ?? removals[0]?.[0] ?? ""),
    isUndone: isUndone(found),
    sources: [...sources.values()],
    mayBeOld: doubted("old"),
    unconfirmed: doubted("unconfirmed"),
    missing: keysWith((one) => !isWritten(one)),
    rewritten: [...values.keys()]
      .filter((key) => present.has(key) && !isSameValue(values.get(key), present.get(key)))
      .map(textOf),
    mayLackKeys,
  };
  return {
    deletion,
    values,
    possible,
    surroundings: namespace?.surroundings ?? new Map(),
    isHidden: hasHiddenBeginning(found),
  };
}

const distinct = (values: readonly Value[]): Value[] =>
  values.filter((value, at) => values.findIndex((other) => isSameValue(value, other)) === at);

const textOf = (key: string): string => keyText(Buffer.from(key, "latin1"));

/** @returns the only one that is not undone; the newest if all are; undefined when there are several or none */
export function obviousCandidate(candidates: readonly Candidate[]): Candidate | undefined {
  const open = candidates.filter(({ deletion }) => !deletion.isUndone);
  return open.length > 1 ? undefined : (open[0] ?? candidates[0]);
}

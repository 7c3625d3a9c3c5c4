/** Finds in a WAL the changes that were on the pages of a database that cannot be read. Pure. */
import type { KeyValue } from "../../adapters/etcd/keys/api.ts";
import { isSameValue, type Change, type KeyHistory } from "../undo/history.ts";

/** Changes from revision `after` to revision `before` may be missing; `before` is undefined at the end of the file. */
export interface Gap {
  readonly after: bigint;
  readonly before: bigint | undefined;
}

export interface LostChange {
  readonly key: string;
  /** undefined for a deletion. */
  readonly kv: KeyValue | undefined;
  readonly gap: Gap;
  /** The WAL does not show whether etcd applied the request. */
  readonly isUnconfirmed: boolean;
}

/** The last change of a key in one history. */
interface Last extends Change {
  readonly position: bigint;
}

function lastChanges({ steps }: KeyHistory): Map<string, Last> {
  const last = new Map<string, Last>();
  for (const { position, changes } of steps)
    for (const change of changes) last.set(change.key, { ...change, position });
  return last;
}

/** A key's last write in the WAL is lost unless the database has it, or has a change from after the gap. */
export function lostChanges(stored: KeyHistory, wal: KeyHistory, gaps: readonly Gap[]): LostChange[] {
  const inDatabase = lastChanges(stored);
  const logged = [...lastChanges(wal).values()].sort((one, other) => Number(one.position - other.position));
  const revisionOf = (key: string): bigint => {
    const last = inDatabase.get(key);
    return last?.value?.kv.modRevision ?? last?.position ?? 0n;
  };
  const isStored = ({ key, value }: Last): boolean => isSameValue(value, inDatabase.get(key)?.value);
  // The writes that both have show which entries a gap lies between.
  const anchors = logged.filter(isStored);
  const spans = gaps.map((gap) => ({
    gap,
    first: anchors.findLast(({ key }) => revisionOf(key) < gap.after)?.position ?? 0n,
    last: anchors.find(({ key }) => gap.before !== undefined && revisionOf(key) > gap.before)?.position,
  }));
  return logged.flatMap((change): LostChange[] => {
    const { key, value, position } = change;
    if (isStored(change) || (value === undefined && inDatabase.get(key)?.value === undefined)) return [];
    const isUnconfirmed = change.isUnconfirmed === true || value?.doubt === "unconfirmed";
    const later = spans.filter(({ gap }) => revisionOf(key) < (gap.before ?? revisionOf(key) + 1n));
    const around = later.find(({ first, last }) => position > first && position < (last ?? position + 1n));
    const span = around ?? (isUnconfirmed ? undefined : later.at(-1));
    if (span === undefined) return [];
    // A key ends with its lease.
    const kv =
      value !== undefined && (value.kv.lease === 0n || stored.leases.has(value.kv.lease)) ? value.kv : undefined;
    const isNoChange = kv === undefined && inDatabase.get(key)?.value === undefined;
    return isNoChange ? [] : [{ key, kv, gap: span.gap, isUnconfirmed }];
  });
}

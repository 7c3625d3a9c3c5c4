/** A deletion that may be undone, as one history or several show it. */
import { isSameValue, type KeyHistory, type KeyRange, type Value } from "./history.ts";

export interface Removal {
  /** From just before the deletion; undefined when only the name of the key is known. */
  value: Value | undefined;
  /** As in `Change`. */
  replaces?: bigint | undefined;
  /** The first value that the key got afterwards. */
  returned?: Value | undefined;
}

export interface FoundDeletion {
  readonly unit: KeyHistory["unit"];
  readonly first: bigint;
  last: bigint;
  readonly removals: Map<string, Removal>;
  readonly ranges: KeyRange[];
  /** It is somewhere in these revisions, which no source has. The first is the last one that is known. */
  readonly isInGap: boolean;
  /** It may have begun before its history does. */
  isCut: boolean;
  /** Only when a whole namespace was deleted. */
  readonly namespace?: DeletedNamespace | undefined;
}

export interface DeletedNamespace {
  readonly key: string;
  /** The `deletionTimestamp`; "" when no source has it. */
  readonly since: string;
  /** Objects outside of any namespace, at the beginning. */
  readonly surroundings: ReadonlyMap<string, Value>;
}

/** What chooses it on a command line. */
export function idOf({ unit, first, last, isInGap }: FoundDeletion): string {
  if (unit === "entry") return `wal-${first}`;
  return isInGap ? `${first}-${last}` : `${first}`;
}

/** An undo writes a value unless etcd has probably refused it. */
export const isWritten = ({ value }: Removal): boolean => value !== undefined && value.isUnlikely !== true;

export const hasReturned = ({ value, returned }: Removal): boolean => isSameValue(value, returned);

export function isUndone({ removals, namespace }: FoundDeletion): boolean {
  const own = namespace && removals.get(namespace.key);
  if (own !== undefined) return hasReturned(own);
  const written = [...removals.values()].filter(isWritten);
  return written.length > 0 && written.every(hasReturned);
}

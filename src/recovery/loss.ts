/** What is lost when the cluster continues from one survivor. */
import { requestIn, type LoggedRequest } from "../etcd/wal/requests.js";
import { highest } from "../observe/observation.js";
import { commitOf, endOf } from "./rank.js";
import type { Survivor, Usable } from "./survivor.js";

export interface Loss {
  /** Index of the last entry that is kept. */
  readonly keep: bigint;
  /** The survivor's revision, and the number of kept entries that it has yet to apply, each of which may add one. */
  readonly revision: bigint;
  readonly unapplied: bigint;
  /** Entries of the survivor's log beyond the commit point. A client may have been told that they succeeded. */
  readonly dropped: readonly LoggedRequest[];
  /** Members that are known to have later entries than the survivor. */
  readonly ahead: readonly { readonly name: string; readonly entries: bigint; readonly revision: bigint | undefined }[];
  /** Voters whose log could not be read to its end. */
  readonly unread: readonly string[];
}

/** @param voters names of all voters @param keepAll commit the whole log */
export function lossOf(chosen: Usable, all: readonly Survivor[], voters: readonly string[], keepAll: boolean): Loss {
  const { log, store } = chosen;
  const end = endOf(chosen);
  // What a member of a later term has committed may be other entries than those that the survivor has at these indexes.
  const committed = highest(
    all.filter((one) => one.log !== undefined && one.log.lastTerm <= log.lastTerm).map(commitOf),
  );
  const keep = keepAll || committed > end ? end : committed;
  const later = (one: Survivor): bigint => endOf(one) - ((one.log?.lastTerm ?? 0n) > log.lastTerm ? committed : end);
  const isRead = (name: string): boolean =>
    name === chosen.name ||
    all.some(
      (one) =>
        one.name === name &&
        one.log !== undefined &&
        one.damage?.kind.endsWith("wal") !== true &&
        one.log.damage === undefined,
    );
  return {
    ...{ keep, revision: store.revision, unapplied: keep - store.consistentIndex },
    dropped: log.tail.filter(({ index }) => index > keep).map(requestIn),
    ahead: all
      .filter((one) => later(one) > 0n)
      .map((one) => ({ name: one.name, entries: later(one), revision: one.store?.revision })),
    unread: voters.filter((name) => !isRead(name)),
  };
}

/** The highest revision that any surveyed entry can have had. */
export const highestRevision = (chosen: Usable, all: readonly Survivor[]): bigint =>
  chosen.store.revision + highest(all.map(endOf)) - chosen.store.consistentIndex;

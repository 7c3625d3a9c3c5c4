/** What is lost when the cluster continues from one copy. */
import { requestIn, type LoggedRequest } from "../../adapters/etcd/wal/requests.ts";
import { highest } from "../observe/observation.ts";
import { isOfOtherHistory, isReadToEnd, isUsable, type Copy } from "./copy.ts";
import { appliedOf, committedFor, endOf, keepOf, logOf, reachOf, wouldLead } from "./rank.ts";

export interface Continuation {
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
  /** The names of snapshots show this later entry, which is in no database or log that can be read. */
  readonly named?: bigint | undefined;
}

/** @param voters names of all voters @param keepAll commit the whole log */
export function continuationFrom(
  chosen: Copy,
  all: readonly Copy[],
  voters: readonly string[],
  keepAll: boolean,
): Continuation {
  const { store } = chosen;
  const log = logOf(chosen);
  const end = reachOf(chosen);
  const committed = committedFor(chosen, all);
  const keep = keepAll || wouldLead(chosen, all) ? end : keepOf(chosen, all);
  const current = all.filter((one) => one !== chosen && !isOfOtherHistory(one));
  const later = (one: Copy): bigint =>
    endOf(one) - ((one.log?.lastTerm ?? 0n) > log.lastTerm && isUsable(chosen) ? committed : end);
  const isRead = (name: string): boolean =>
    all.some((one) => one.name === name && isReadToEnd(one) && one.log?.damage === undefined);
  const named = highest([chosen, ...current].map(({ namedIndex = 0n }) => namedIndex));
  return {
    keep,
    revision: store?.revision ?? 1n,
    unapplied: keep - appliedOf(chosen),
    dropped: log.tail.filter(({ index }) => index > keep).map(requestIn),
    ahead: current
      .filter((one) => later(one) > 0n)
      .map((one) => ({ name: one.name, entries: later(one), revision: one.store?.revision })),
    unread: voters.filter((name) => !isRead(name)),
    named: named > highest([end, ...current.map(endOf)]) ? named : undefined,
  };
}

/** The highest revision that any surveyed entry can have had. */
export const highestRevision = (chosen: Copy, all: readonly Copy[]): bigint =>
  highest([
    (chosen.store?.revision ?? 1n) + highest(all.map(endOf)) - appliedOf(chosen),
    ...all.map(({ store }) => store?.revision ?? 0n),
  ]);
